/** Reads the strings of a script or of an expression, without running it. */
import { parseSync, Visitor, type ESTree } from 'vite'

type Operation = ESTree.AssignmentExpression | ESTree.BinaryExpression | ESTree.PrivateInExpression

const JOINING_METHODS = ['join', 'concat', 'replace', 'replaceAll']

/** With a null wherever it may compute a string: where it joins texts, or if it cannot be parsed. */
export function stringsOf(code: string, file = 'script.ts'): (string | null)[] {
  // A statement that starts with a brace would be a block.
  const isObject = code.trimStart().startsWith('{')
  const { program, errors } = parseSync(file, isObject ? wrapped(code) : code)
  const strings: (string | null)[] = errors.length > 0 ? [null] : []
  /** Something is added to these, so none is a whole path. */
  const starts = new Set<ESTree.Node>()

  function visitOperation({ operator, left, right }: Operation): void {
    const mayJoinTexts = operator.startsWith('+') && !isNumber(left) && !isNumber(right)
    if (!mayJoinTexts) return
    starts.add(left.type === 'BinaryExpression' ? left.right : left)
    strings.push(null)
  }

  new Visitor({
    AssignmentExpression: visitOperation,
    BinaryExpression: visitOperation,
    Identifier({ name }) {
      if (JOINING_METHODS.includes(name)) strings.push(null)
    },
    Literal(node) {
      if (typeof node.value === 'string' && !starts.has(node)) strings.push(node.value)
    },
    TemplateLiteral({ quasis }) {
      strings.push(quasis.at(-1)!.value.cooked)
      if (quasis.length > 1) strings.push(null)
    },
  }).visit(program)
  return strings
}

/** The values of `'a'`, or of `condition ? 'a' : 'b'`. Undefined if the expression may have any other. */
export const choicesOf = (expression: string): string[] | undefined => choicesOfNode(parseExpression(expression))

/** Of an object such as `{ href: a }`. Undefined for any other expression, or if a key is not written out. */
export function propertiesOf(expression: string): { name: string; source: string }[] | undefined {
  const node = parseExpression(expression)
  if (node?.type !== 'ObjectExpression') return undefined
  const properties = node.properties.flatMap(property => {
    if (property.type !== 'Property' || property.computed) return []
    const [key, source] = [property.key, property.value].map(({ start, end }) => wrapped(expression).slice(start, end))
    return { name: key.replaceAll(/['"]/g, ''), source }
  })
  return properties.length === node.properties.length ? properties : undefined
}

function choicesOfNode(node: ESTree.Expression | undefined): string[] | undefined {
  if (node?.type === 'Literal' && typeof node.value === 'string') return [node.value]
  if (node?.type !== 'ConditionalExpression') return undefined
  const [ifTrue, ifFalse] = [node.consequent, node.alternate].map(choicesOfNode)
  return ifTrue && ifFalse && [...ifTrue, ...ifFalse]
}

function parseExpression(expression: string): ESTree.Expression | undefined {
  const [statement] = parseSync('expression.ts', wrapped(expression), { preserveParens: false }).program.body
  return statement?.type === 'ExpressionStatement' ? statement.expression : undefined
}

/** It may end with a comment. */
const wrapped = (expression: string) => `(${expression}\n)`

const isNumber = (node: ESTree.Node) => node.type === 'Literal' && typeof node.value === 'number'
