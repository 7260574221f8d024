/** Warns about a forced start that finds the member's data here, and could find none on a real machine. */
import type { ConsoleCommandView } from '../../../../sim/ui/etcd.ts'

/** Empty if there is nothing to say, as when the folder had been copied. */
export function warningFor({ line, filledFolder }: ConsoleCommandView): string {
  const forcesCluster = /(?:^|\s)etcd\s.*-force-new-cluster(?:=true)?(?:\s|$)/s.test(line)
  const folder = /\s--?data-dir[=\s]+["']?([^\s"']+)/.exec(line)?.[1]
  if (!forcesCluster || (folder && !filledFolder)) return ''
  if (folder)
    return `Si ${folder} n’existait pas, le simulateur y a d’abord copié les données. Sans cette copie (cp -rL), un vrai etcd démarrerait un cluster vide dans ${folder}.`
  const name = /\s--?name[=\s]+["']?([\w.-]+)/.exec(line)?.[1] ?? 'default'
  return `Attention\u00A0: sans --data-dir, un vrai etcd démarrerait un cluster vide dans ./${name}.etcd. Avec kubeadm, ajoutez --data-dir /var/lib/etcd. Le simulateur reprend les données du membre.`
}
