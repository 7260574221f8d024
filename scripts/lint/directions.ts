/** An ESLint rule that checks each import against the table of `layers.ts`. */
import { posix } from 'node:path'
import type { TSESTree } from '@typescript-eslint/utils'
import type { Rule } from 'eslint'
import { ANY, EXCEPTIONS, LAYERS, NO_SLIDEV_CLIENT, type Layer } from './layers.ts'

type Declaration = TSESTree.ImportDeclaration | TSESTree.ExportNamedDeclaration | TSESTree.ExportAllDeclaration

export const directions: Rule.RuleModule = {
  meta: {
    type: 'problem',
    messages: { direction: '{{from}} imports {{target}}, but scripts/lint/layers.ts allows only {{allowed}}.' },
  },
  create(context) {
    const from = posix.relative(context.cwd.replaceAll('\\', '/'), context.filename.replaceAll('\\', '/'))
    const layer = layerOf(from)
    if (layer === undefined) return {}
    const { imports, types, lazy, packages } = layer

    function check(node: TSESTree.Node, source: unknown, alsoAllowed: string[] = []): void {
      if (typeof source !== 'string') return
      const report = (target: string, allowed: string) =>
        context.report({ loc: node.loc, messageId: 'direction', data: { from, target, allowed } })
      if (!source.startsWith('.')) return packages.test(source) ? undefined : report(source, `the packages ${packages}`)
      const target = posix.join(posix.dirname(from), source)
      const paths = [...imports, ...alsoAllowed]
      const isException = EXCEPTIONS.some(exception => exception.from.test(from) && exception.to.test(target))
      if (!isException && !paths.some(path => target.startsWith(path))) report(target, paths.join(', '))
    }

    const checkDeclaration = (node: Declaration) => check(node, node.source?.value, isTypeOnly(node) ? types : [])
    return {
      'ImportDeclaration, ExportNamedDeclaration, ExportAllDeclaration': checkDeclaration,
      'ImportExpression': (node: TSESTree.ImportExpression) =>
        check(node, node.source.type === 'Literal' && node.source.value, lazy),
      'TSImportType': (node: TSESTree.TSImportType) => check(node, node.source?.value, types),
    } as unknown as Rule.RuleListener
  },
}

function layerOf(file: string): Layer | undefined {
  // Tests may import any file of the project.
  if (/\.test\.ts$|^tests\//.test(file))
    return { imports: [''], packages: file.startsWith('tests/support/') ? ANY : NO_SLIDEV_CLIENT }
  // Slidev's layers, such as `global-top.vue`, are at the root.
  const place = /^[^/]+\.vue$/.test(file) ? 'layouts/' : file
  const [path] = Object.keys(LAYERS)
    .filter(each => place.startsWith(each))
    .sort((a, b) => b.length - a.length)
  return LAYERS[path] && { ...LAYERS[path], imports: [path, ...LAYERS[path].imports] }
}

function isTypeOnly(node: Declaration): boolean {
  if (node.type !== 'ImportDeclaration') return node.exportKind === 'type'
  const isType = (specifier: TSESTree.ImportClause) => 'importKind' in specifier && specifier.importKind === 'type'
  return node.importKind === 'type' || (node.specifiers.length > 0 && node.specifiers.every(isType))
}
