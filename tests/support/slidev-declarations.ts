/** Compares hand-written declarations of Slidev's client with the types that TypeScript infers from its source. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import ts from 'typescript'
import { compileScript, parse } from 'vue/compiler-sfc'

/** Neither file exists: the compiler host provides them. */
const DECLARED_FILE = resolve('setup/types/declared.d.ts').replaceAll('\\', '/')
const IMPORTS_FILE = resolve('setup/types/imports.ts').replaceAll('\\', '/')
/** The types of Slidev's virtual modules and of its additions to the router. */
const AMBIENT_FILES = ['node_modules/@slidev/types/client.d.ts', 'node_modules/@slidev/client/shim-vue.d.ts']

/** Slidev types its drawing addon as `any`. Without this call, `useDrawings` has the type of the addon's stand-in. */
const UNTYPED_CALL = 'getDrawingsProvider()?.useDrawings() ?? '

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  types: ['vite/client'],
  strict: true,
  allowImportingTsExtensions: true,
  noEmit: true,
}

/**
 * Lists what `declarations` promise and the client does not provide. Slidev's own type errors are not reported.
 *
 * @param editSource changes a file of the client, as an upgrade would
 */
export function findMismatches(declarations: string, editSource = (_path: string, code: string) => code): string[] {
  const modules = [...declarations.matchAll(/^declare module '(.+)'/gm)].map(([, name]) => name)
  const program = createProgram(declarations, modules, editSource)
  const checker = program.getTypeChecker()
  const imported = program
    .getSourceFile(IMPORTS_FILE)!
    .statements.filter(ts.isImportDeclaration)
    .map(({ moduleSpecifier }) => checker.getSymbolAtLocation(moduleSpecifier))
  // The project skips declaration files, where a name that no longer exists would silently mean `any`.
  const errors = program
    .getSemanticDiagnostics(program.getSourceFile(DECLARED_FILE))
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '))
  const mismatches = modules.flatMap((name, i) => {
    const [declared, real] = imported.slice(2 * i)
    if (!real) return `${name}: no such module`
    return compare(checker, checker.getTypeOfSymbol(declared!), checker.getTypeOfSymbol(real), name)
  })
  return [...errors, ...mismatches]
}

function createProgram(declarations: string, modules: string[], editSource: (path: string, code: string) => string) {
  const virtualFiles: Record<string, string> = {
    // Under their real names, the declarations would hide the modules that they describe.
    [DECLARED_FILE]: declarations.replaceAll("'@slidev/client", "'declared:@slidev/client"),
    [IMPORTS_FILE]: modules
      .flatMap(name => [`declared:${name}`, name.replace(/\.vue$/, '.vue.ts')])
      .map((name, i) => `import * as module${i} from '${name}'`)
      .join('\n'),
  }
  const host = ts.createCompilerHost(OPTIONS)
  // TypeScript looks for `Name.vue` in `Name.vue.ts`.
  const onDisk = (path: string) => path.replace(/\.vue\.ts$/, '.vue')
  host.fileExists = path => path in virtualFiles || ts.sys.fileExists(onDisk(path))
  host.readFile = path => {
    if (path in virtualFiles) return virtualFiles[path]
    const code = editSource(onDisk(path), readFileSync(onDisk(path), 'utf8').replace(UNTYPED_CALL, ''))
    return path === onDisk(path) ? code : scriptOf(code, onDisk(path))
  }
  return ts.createProgram([DECLARED_FILE, IMPORTS_FILE, ...AMBIENT_FILES], OPTIONS, host)
}

function scriptOf(component: string, filename: string): string {
  return compileScript(parse(component, { filename }).descriptor, { id: filename }).content
}

/**
 * The real type must be assignable to the declared one. That alone would accept `any`, a removed optional field or
 * parameter, and a ref that has become read-only, so the declared parts are compared one by one.
 */
function compare(checker: ts.TypeChecker, declared: ts.Type, real: ts.Type, path: string): string[] {
  if (declared === real || declared.flags & ts.TypeFlags.Unknown) return []
  const mismatch = `${path}: declared as ${checker.typeToString(declared)}, but is ${checker.typeToString(real)}`
  if (real.flags & ts.TypeFlags.Any) return [mismatch]
  const [declaredValue, realValue] = [declared.getNonNullableType(), real.getNonNullableType()]
  const [declaredProps, realProps] = [propsOf(checker, declaredValue), propsOf(checker, realValue)]
  if (declaredProps && realProps) return compareProps(checker, declaredProps, realProps, path)
  const inParts = [
    ...compareFields(checker, declaredValue, realValue, path),
    ...compareCalls(checker, declaredValue, realValue, path),
  ]
  // A module is only the sum of its exports.
  if (inParts.length > 0 || declared.symbol?.flags & ts.SymbolFlags.ValueModule) return inParts
  return checker.isTypeAssignableTo(real, declared) ? [] : [mismatch]
}

const isOurs = ({ declarations = [] }: ts.Symbol) =>
  declarations.some(each => each.getSourceFile().fileName === DECLARED_FILE)

const isReadonly = ({ declarations = [] }: ts.Symbol) =>
  declarations.some(each => ts.getCombinedModifierFlags(each) & ts.ModifierFlags.Readonly)

function compareFields(checker: ts.TypeChecker, declared: ts.Type, real: ts.Type, path: string): string[] {
  if (checker.isArrayType(declared) && checker.isArrayType(real))
    return compare(checker, declared.getNumberIndexType()!, real.getNumberIndexType()!, `${path}[]`)
  // `value` is the content of a ref.
  const fields = declared.getProperties().filter(field => isOurs(field) || field.name === 'value')
  return fields.flatMap(field => {
    const fieldPath = `${path}.${field.name}`
    const realField = real.getProperty(field.name)
    if (!realField) return `${fieldPath}: does not exist`
    if (isReadonly(realField) && !isReadonly(field)) return `${fieldPath}: is read-only`
    return compare(checker, checker.getTypeOfSymbol(field), checker.getTypeOfSymbol(realField), fieldPath)
  })
}

function compareCalls(checker: ts.TypeChecker, declared: ts.Type, real: ts.Type, path: string): string[] {
  const [[call], [realCall]] = [declared.getCallSignatures(), real.getCallSignatures()]
  if (!call || !realCall) return []
  if (realCall.parameters.length < call.parameters.length) return [`${path}: takes fewer parameters`]
  return compare(checker, call.getReturnType(), realCall.getReturnType(), `${path}()`)
}

/** Undefined unless `type` is a Vue component. */
function propsOf(checker: ts.TypeChecker, type: ts.Type): ts.Type | undefined {
  const props = type.getConstructSignatures()[0]?.getReturnType().getProperty('$props')
  return props && checker.getTypeOfSymbol(props)
}

/** Props go from us to the component, so the declared ones must be assignable to the real ones. */
function compareProps(checker: ts.TypeChecker, declared: ts.Type, real: ts.Type, path: string): string[] {
  const removed = declared.getProperties().filter(prop => isOurs(prop) && !real.getProperty(prop.name))
  if (removed.length > 0) return removed.map(({ name }) => `${path}: has no prop ${name}`)
  return checker.isTypeAssignableTo(declared, real) ? [] : [`${path}: does not accept the declared props`]
}
