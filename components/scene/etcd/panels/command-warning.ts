/** Warns about a forced start that finds the member's data here, and could find none on a real machine. */

/** Captures the destination. */
const COPY = /^\s*ssh\s.*\scp\s.*\s(\S+)\s*$/

/** Empty if there is nothing to say, as when one of the console's `commands` has made the copy. */
export function warningFor(line: string, commands: readonly { readonly line: string }[]): string {
  const forcesCluster = /(?:^|\s)etcd\s.*-force-new-cluster(?:=true)?(?:\s|$)/s.test(line)
  const folder = /\s--?data-dir[=\s]+["']?([^\s"']+)/.exec(line)?.[1]
  if (!forcesCluster || folder === '/var/lib/etcd') return ''
  if (folder && commands.some(each => COPY.exec(each.line)?.[1] === folder)) return ''
  if (folder)
    return `Si ${folder} n’existait pas, le simulateur y a d’abord copié les données. Sans cette copie (cp -rL), un vrai etcd démarrerait un cluster vide dans ${folder}.`
  const name = /\s--?name[=\s]+["']?([\w.-]+)/.exec(line)?.[1] ?? 'default'
  return `Attention\u00A0: sans --data-dir, un vrai etcd démarrerait un cluster vide dans ./${name}.etcd. Avec kubeadm, ajoutez --data-dir /var/lib/etcd. Le simulateur reprend les données du membre.`
}
