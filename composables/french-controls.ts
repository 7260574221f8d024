/**
 * Translates Slidev's controls into French in the DOM, because Slidev has no i18n (slidevjs/slidev#2205).
 *
 * Only the controls are observed, not the slides, which mutate on every frame of a run.
 */
import { onScopeDispose } from 'vue'

/** Button labels, headings and tooltips of Slidev 53. */
const TRANSLATIONS: Readonly<Record<string, string>> = {
  // Navigation bar.
  'Enter fullscreen': 'Plein écran',
  'Close fullscreen': 'Quitter le plein écran',
  'Go to previous slide': 'Clic précédent',
  'Go to next slide': 'Clic suivant',
  'Show slide overview': 'Vue d’ensemble',
  'Enable laser pointer': 'Montrer le pointeur laser',
  'Disable laser pointer': 'Cacher le pointeur laser',
  'Show presenter cursor': 'Montrer le pointeur au public',
  'Hide presenter cursor': 'Cacher le pointeur au public',
  'Show drawing toolbar': 'Dessiner',
  'Hide drawing toolbar': 'Ranger les crayons',
  'Play Mode': 'Fenêtre du public',
  'Presenter Mode': 'Fenêtre du présentateur',
  'Show info': 'À propos',
  'Toggle Presenter Layout': 'Changer la disposition',
  'More Options': 'Réglages',
  // Navigation bar menus.
  'Rendered': 'Aperçu',
  'Invert': 'Inverser',
  'Brightness': 'Luminosité',
  'Contrast': 'Contraste',
  'Saturation': 'Saturation',
  'Sepia': 'Sépia',
  'Hue Rotate': 'Teinte',
  'Cursor Style': 'Pointeur',
  'Cursor': 'Flèche',
  'Laser': 'Laser',
  'Slide Scale': 'Échelle',
  'Fit': 'Ajustée',
  'Wake Lock': 'Écran allumé',
  'Hide Idle Cursor': 'Flèche masquée au repos',
  // The presenter's window.
  'Current': 'En cours',
  'Next': 'Ensuite',
  'Slides': 'Diapositives',
  'Screen Mirror': 'Copie d’écran',
  'Use screen capturing to mirror your main screen back to presenter view.':
    'La fenêtre du public, captée et montrée ici.',
  'Click the button below and': 'Cliquez sur le bouton, puis',
  'select your other monitor or window': 'choisissez l’autre écran ou la fenêtre',
  'Start Screen Mirroring': 'Commencer la copie',
  'End of the presentation': 'Fin de la présentation',
  'No notes.': 'Pas de notes.',
  'Increase font size': 'Agrandir les notes',
  'Decrease font size': 'Réduire les notes',
  'Edit Notes': 'Modifier les notes',
  'Edit notes': 'Modifier les notes',
  'Resize notes panel': 'Largeur des notes',
  'Resize notes panel height': 'Hauteur des notes',
  // The side editor.
  'Show editor': 'Ouvrir l’éditeur',
  'Hide editor': 'Fermer l’éditeur',
  'Slide': 'Diapositive',
  'Switch to content tab': 'Modifier la diapositive',
  'Switch to notes tab': 'Modifier ses notes',
  'Dock to right': 'Placer à droite',
  'Dock to bottom': 'Placer en bas',
  'Open in editor': 'Ouvrir le fichier',
  'Create slide content...': 'Le texte de la diapositive…',
  'Write some notes...': 'Vos notes…',
  'No notes for this slide': 'Pas de notes.',
  // Drawing toolbar.
  'Draw with stylus': 'Crayon',
  'Draw a line': 'Trait',
  'Draw an arrow': 'Flèche',
  'Draw an ellipse': 'Ellipse',
  'Draw a rectangle': 'Rectangle',
  'Erase': 'Gomme',
  'Adjust stroke width': 'Épaisseur',
  'Set brush color': 'Couleur',
  'Undo': 'Annuler',
  'Redo': 'Rétablir',
  'Delete': 'Tout effacer',
  'Pin drawing': 'Garder les crayons ouverts',
  'Unpin drawing': 'Ne plus garder les crayons ouverts',
  'Drawing pinned': 'Poser le crayon',
  'Drawing unpinned': 'Ranger les crayons',
  // Overlays and context menu.
  'Close': 'Fermer',
  'Slides Overview': 'Toutes les diapositives, avec leurs notes',
  'Capture slides as images': 'Photographier les diapositives',
  'Light mode': 'Thème clair',
  'Dark mode': 'Thème sombre',
  'Play in new tab': 'Ouvrir dans un onglet',
  'Help': 'Aide',
  'This is the hands-free live notes viewer.': 'Les notes de la diapositive en cours, pour un second écran.',
  "It's designed to be used in a separate view or device. The progress is controlled by and auto synced with the main presenter or slide.":
    'Elles suivent la fenêtre du présentateur d’elles-mêmes.',
  'Powered by': 'Fait avec',
  'Previous Click': 'Clic précédent',
  'Next Click': 'Clic suivant',
  'Previous Slide': 'Diapositive précédente',
  'Next Slide': 'Diapositive suivante',
  'Exit Presenter Mode': 'Fenêtre du public',
  'Enter Presenter Mode': 'Fenêtre du présentateur',
  'Hold': 'Avec',
  'Shift': 'Maj',
  'and right click to open the native context menu': 'et un clic droit : le menu du navigateur',
}

const PATTERNS: readonly (readonly [RegExp, string])[] = [
  [/^Clicks in this slide: (\d+)$/, 'Clics de cette diapositive : $1'],
  [/^No notes for Slide (\d+)\.$/, 'Pas de notes pour la diapositive $1.'],
  [/^Presenter - (.+)$/, 'Présentateur – $1'],
  [/^Notes - (.+)$/, 'Notes – $1'],
]

const ATTRIBUTES = ['title', 'placeholder', 'aria-label']

/** Selectors of Slidev's controls. Their whole subtrees are observed. */
const CONTROLS = [
  'title',
  'nav',
  // In the presenter's window, all but the slides.
  '.grid-container > :not(.grid-section)',
  ':is(.grid-section.main, .grid-section.next) > :not(.slidev-slide-container)',
  '.grid-section.note',
  // The side editor.
  '#page-root > .shadow',
  // The notes and overview pages.
  '#app > .h-full',
  '.overview-slide-block > *',
  '.overview-slide-block [title^="Clicks in"]',
  // Overlays: overview buttons, info dialog and context menu.
  '#app > .fixed',
  // The drawing toolbar.
  'body > .z-nav',
].join(',')

/** Containers in which controls appear and disappear. Only direct children are observed. */
const CONTAINERS = 'body, #app, #page-root, .grid-container, .grid-section.main, .grid-section.next'

/** Translates a Slidev string. Returns null for any other text. */
export function toFrench(english: string): string | null {
  const text = english.trim()
  if (Object.hasOwn(TRANSLATIONS, text)) return english.replace(text, () => TRANSLATIONS[text])
  const pattern = PATTERNS.find(([regex]) => regex.test(text))
  return pattern ? text.replace(...pattern) : null
}

export function translateControls(): void {
  const observed = new WeakSet<Node>()
  const controlObserver = new MutationObserver(changes => {
    for (const { target, addedNodes, type } of changes) {
      if (type === 'childList') addedNodes.forEach(node => translate(node))
      else translate(target, false)
    }
  })
  const containerObserver = new MutationObserver(observeNewControls)

  function observeNewControls(): void {
    for (const container of document.querySelectorAll(CONTAINERS)) {
      if (observed.has(container)) continue
      observed.add(container)
      containerObserver.observe(container, { childList: true })
    }
    for (const control of document.querySelectorAll(CONTROLS)) {
      // Slides are the author's text: never translate an element that contains one.
      if (observed.has(control) || control.querySelector('.slidev-slide-container')) continue
      observed.add(control)
      translate(control)
      controlObserver.observe(control, {
        subtree: true,
        childList: true,
        characterData: true,
        attributeFilter: ATTRIBUTES,
      })
    }
  }

  observeNewControls()
  onScopeDispose(() => {
    controlObserver.disconnect()
    containerObserver.disconnect()
  }, true)
}

function translate(node: Node, includeDescendants = true): void {
  if (node instanceof Text) {
    // Never translate the speaker's notes or slide. The italic note is Slidev's own "No notes." placeholder.
    if (node.parentElement?.closest('.slidev-note:not(.italic), .shiki')) return
    const french = toFrench(node.data)
    if (french !== null && french !== node.data) node.data = french
  } else if (node instanceof Element) {
    for (const name of ATTRIBUTES) {
      const french = toFrench(node.getAttribute(name) ?? '')
      if (french !== null) node.setAttribute(name, french)
    }
    if (includeDescendants) for (const child of node.childNodes) translate(child)
  }
}
