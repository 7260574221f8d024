/** Names the program of a container image. */

/** These vendors put the program in a folder, and name the image after its edition. */
const PROGRAMS_BY_PATH = {
  'mssql': /(?:^|\/)mssql\/(?:rhel\/)?server$/,
  'mysql-community': /(?:^|\/)mysql\/(?:community|enterprise)-server$/,
  'oracle': /(?:^|\/)database\/(?:free|express|enterprise)$/,
  'couchbase': /(?:^|\/)couchbase\/server$/,
}

/** Usually the image's last path segment. It keeps its tag, but not its registry or digest. */
export function imageNameOf(image: string): string {
  const folder = image.slice(0, image.lastIndexOf('/') + 1)
  const [name, ...tag] = image.slice(folder.length).split('@')[0].split(':')
  const program = Object.entries(PROGRAMS_BY_PATH).find(([, path]) => path.test(folder + name))?.[0]
  return [program ?? name, ...tag].join(':')
}
