/**
 * Writes `licences.txt` into the built deck: bundled code, icons and fonts must be distributed with their licences.
 * Existing plugins only inspect modules and would miss the fonts.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Plugin, Rolldown } from 'vite'

export const LICENCES_FILE = 'licences.txt'

/** No package stands for it in the bundle, so its notice is written here. */
const RAFT_NOTICE = `etcd-io/raft (Apache-2.0)

Le Raft du simulateur (sim/raft) suit la conception de etcd-io/raft, https://github.com/etcd-io/raft.
Copyright The etcd Authors. Licence\u00A0: https://www.apache.org/licenses/LICENSE-2.0`

interface Manifest {
  name: string
  version: string
  license?: string
  homepage?: string
  author?: string | { name: string }
}

export function packagesOf(bundle: Rolldown.OutputBundle, root: string): string[] {
  const files = Object.values(bundle).flatMap(part => (part.type === 'chunk' ? part.moduleIds : part.originalFileNames))
  const folders = files.flatMap(file => {
    const icons = /^~icons\/([\w-]+)\//.exec(file)
    if (icons) return [join(root, 'node_modules/@iconify-json', icons[1])]
    const match = /^\0?(.*[\\/]|)node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)[\\/]/.exec(file)
    return match ? [resolve(root, match[1], 'node_modules', match[2])] : []
  })
  return [...new Set(folders)].filter(folder => existsSync(join(folder, 'package.json'))).sort()
}

/** One notice per package. A package without a licence file refers to another with the same licence. */
export function licencesOf(folders: readonly string[]): string[] {
  const packages = folders.map(folder => {
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest
    const { name, version, license = 'licence non précisée', homepage, author } = manifest
    const files = readdirSync(folder)
      .filter(file => /^(?:licen[cs]e|copying|notice|ofl)\b/i.test(file))
      .sort()
    const text = files.map(file => readFileSync(join(folder, file), 'utf8').trim()).join('\n\n')
    const origin = [typeof author === 'string' ? author : author?.name, homepage].filter(Boolean).join(', ')
    return { name, version, license, text, origin }
  })
  return packages.map(({ name, version, license, text, origin }) => {
    const sameLicencePackage = packages.find(other => other.license === license && other.text !== '')
    return `${name} ${version} (${license})\n\n${text || `${origin}\n${sameLicencePackage ? `Mêmes termes que ${sameLicencePackage.name}, dans cette page.` : ''}`.trim()}`
  })
}

export function bundledLicences(): Plugin {
  return {
    name: 'deck:licences',
    apply: 'build',
    generateBundle(_, bundle) {
      const notices = [RAFT_NOTICE, ...licencesOf(packagesOf(bundle, this.environment.config.root))]
      // The byte order mark declares UTF-8 when the server does not.
      const source = `\uFEFFCette présentation contient des parties des logiciels et des polices qui suivent, chacun sous sa licence.\nLes logos sont des marques de leurs propriétaires. Celui d’Apache Kafka (Apache Software Foundation) est sous licence Apache-2.0, https://www.apache.org/licenses/LICENSE-2.0.\n\n${notices.join(`\n\n${'-'.repeat(72)}\n\n`)}\n`
      this.emitFile({ type: 'asset', fileName: LICENCES_FILE, source })
    },
  }
}
