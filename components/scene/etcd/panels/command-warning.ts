/**
 * Warns about a command that is harmless here and harmful on a real machine. A simulated member has one data
 * directory, whatever `--data-dir` says, and released links rely on it, so the warning is no part of the run.
 */

/** Empty if there is nothing to say. */
export function warningFor(line: string): string {
  const forcesCluster = /(?:^|\s)etcd\s.*-force-new-cluster(?:=true)?(?:\s|$)/s.test(line)
  if (!forcesCluster || /\s--?data-dir[=\s]/.test(line)) return ''
  const name = /\s--?name[=\s]+["']?([\w.-]+)/.exec(line)?.[1] ?? 'default'
  return `Attention\u00A0: sans --data-dir, un vrai etcd démarrerait un cluster vide dans ./${name}.etcd. Avec kubeadm, ajoutez --data-dir /var/lib/etcd. Le simulateur fait comme si vous l’aviez écrit.`
}
