/** The Phosphor icons (MIT) that drawings use. */
import arrowCounterClockwise from '@phosphor-icons/core/fill/arrow-counter-clockwise-fill.svg?raw'
import arrowsClockwise from '@phosphor-icons/core/fill/arrows-clockwise-fill.svg?raw'
import arrowsSplit from '@phosphor-icons/core/fill/arrows-split-fill.svg?raw'
import camera from '@phosphor-icons/core/fill/camera-fill.svg?raw'
import checkCircle from '@phosphor-icons/core/fill/check-circle-fill.svg?raw'
import clock from '@phosphor-icons/core/fill/clock-fill.svg?raw'
import cloud from '@phosphor-icons/core/fill/cloud-fill.svg?raw'
import crown from '@phosphor-icons/core/fill/crown-fill.svg?raw'
import database from '@phosphor-icons/core/fill/database-fill.svg?raw'
import desktopTower from '@phosphor-icons/core/fill/desktop-tower-fill.svg?raw'
import diceFive from '@phosphor-icons/core/fill/dice-five-fill.svg?raw'
import eraser from '@phosphor-icons/core/fill/eraser-fill.svg?raw'
import fire from '@phosphor-icons/core/fill/fire-fill.svg?raw'
import gear from '@phosphor-icons/core/fill/gear-fill.svg?raw'
import gitBranch from '@phosphor-icons/core/fill/git-branch-fill.svg?raw'
import globe from '@phosphor-icons/core/fill/globe-fill.svg?raw'
import hardDrive from '@phosphor-icons/core/fill/hard-drive-fill.svg?raw'
import hardDrives from '@phosphor-icons/core/fill/hard-drives-fill.svg?raw'
import heart from '@phosphor-icons/core/fill/heart-fill.svg?raw'
import hourglassMedium from '@phosphor-icons/core/fill/hourglass-medium-fill.svg?raw'
import image from '@phosphor-icons/core/fill/image-fill.svg?raw'
import lightningSlash from '@phosphor-icons/core/fill/lightning-slash-fill.svg?raw'
import lock from '@phosphor-icons/core/fill/lock-fill.svg?raw'
import magnifyingGlass from '@phosphor-icons/core/fill/magnifying-glass-fill.svg?raw'
import parcel from '@phosphor-icons/core/fill/package-fill.svg?raw'
import pause from '@phosphor-icons/core/fill/pause-fill.svg?raw'
import printer from '@phosphor-icons/core/fill/printer-fill.svg?raw'
import question from '@phosphor-icons/core/fill/question-fill.svg?raw'
import scales from '@phosphor-icons/core/fill/scales-fill.svg?raw'
import smiley from '@phosphor-icons/core/fill/smiley-fill.svg?raw'
import smileyMeh from '@phosphor-icons/core/fill/smiley-meh-fill.svg?raw'
import smileySad from '@phosphor-icons/core/fill/smiley-sad-fill.svg?raw'
import steeringWheel from '@phosphor-icons/core/fill/steering-wheel-fill.svg?raw'
import storefront from '@phosphor-icons/core/fill/storefront-fill.svg?raw'
import user from '@phosphor-icons/core/fill/user-fill.svg?raw'
import userGear from '@phosphor-icons/core/fill/user-gear-fill.svg?raw'
import usersThree from '@phosphor-icons/core/fill/users-three-fill.svg?raw'
import warning from '@phosphor-icons/core/fill/warning-fill.svg?raw'
import xCircle from '@phosphor-icons/core/fill/x-circle-fill.svg?raw'
import type { IconName } from '../../../core/drawing/icon-names.ts'

const FILES: Record<IconName, string> = {
  'arrow-counter-clockwise': arrowCounterClockwise,
  'arrows-clockwise': arrowsClockwise,
  'arrows-split': arrowsSplit,
  'camera': camera,
  'check-circle': checkCircle,
  'clock': clock,
  'cloud': cloud,
  'crown': crown,
  'database': database,
  'desktop-tower': desktopTower,
  'dice-five': diceFive,
  'eraser': eraser,
  'fire': fire,
  'gear': gear,
  'git-branch': gitBranch,
  'globe': globe,
  'hard-drive': hardDrive,
  'hard-drives': hardDrives,
  'heart': heart,
  'hourglass-medium': hourglassMedium,
  'image': image,
  'lightning-slash': lightningSlash,
  'lock': lock,
  'magnifying-glass': magnifyingGlass,
  'package': parcel,
  'pause': pause,
  'printer': printer,
  'question': question,
  'scales': scales,
  'smiley': smiley,
  'smiley-meh': smileyMeh,
  'smiley-sad': smileySad,
  'steering-wheel': steeringWheel,
  'storefront': storefront,
  'user': user,
  'user-gear': userGear,
  'users-three': usersThree,
  'warning': warning,
  'x-circle': xCircle,
}

export const ICON_GRID = 256

/** A name that a speaker mistyped, which `npm run outline` reports, is drawn as a question mark. */
export const iconPath = (name: IconName): string =>
  Array.from((Object.hasOwn(FILES, name) ? FILES[name] : question).matchAll(/ d="([^"]+)"/g), ([, path]) => path).join(
    '',
  )
