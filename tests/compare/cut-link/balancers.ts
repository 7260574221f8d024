/** HAProxy and keepalived on lb-a and lb-b. */
import { mkdirSync } from 'node:fs'
import type { Host, Service } from '../hosts/host.ts'
import { BALANCER_FILE } from '../kubeadm/entry-point.ts'
import { BALANCERS } from './layout.ts'
import { addUsers } from './programs.ts'
import { withSite, type Settings } from './settings.ts'

/** Otherwise keepalived may raise its own scheduling priority on a busy machine. */
const USUAL_PRIORITY = 'global_defs {\n  max_auto_priority -1\n}\n'

/** With a master process, as in Debian's service, `reprise.sh` can reload it. */
export const HAPROXY = ['haproxy', '-W', '-p', '/run/haproxy.pid']

/** Adds what a Debian machine has. HAProxy 3.1.0 crashes without `/dev/shm`. */
export function prepareBalancer(host: Host): void {
  addUsers(host)
  for (const folder of ['/var/lib/haproxy', '/dev/shm']) mkdirSync(host.path(folder), { recursive: true })
}

export class Balancers {
  private hosts: Host[] = []
  private readonly running = new Map<string, { config: string; service: Service }>()

  install(hosts: Readonly<Record<string, Host>>): void {
    this.hosts = Object.values(BALANCERS).map(name => hosts[name])
    for (const host of this.hosts) prepareBalancer(host)
  }

  /** Powers the hosts on if needed, and restarts only the programs whose file changes. */
  async use({ haproxy, keepalived }: Settings): Promise<void> {
    for (const host of this.hosts) {
      if (!host.isOn) {
        await host.powerOn()
        // After a power cut, keepalived would take its old PID file for a running copy of itself.
        await host.run('rm -rf /run/*')
      }
      const site = host.name === BALANCERS.A ? 'A' : 'B'
      await this.run(host, HAPROXY, BALANCER_FILE, withSite(haproxy, site))
      const command = ['keepalived', '--vrrp', '--dont-fork', '--log-console']
      await this.run(host, command, '/etc/keepalived/keepalived.conf', keepalived + USUAL_PRIORITY)
    }
  }

  private async run(host: Host, command: string[], file: string, config: string): Promise<void> {
    const previous = this.running.get(host.path(file))
    if (previous?.config === config) return
    previous?.service.kill('SIGTERM')
    await previous?.service.ended
    host.write(file, config)
    const service = host.start([...command, '-f', file], `/var/log/${command[0]}.log`)
    this.running.set(host.path(file), { config, service })
    void service.ended.then(() => this.running.delete(host.path(file)))
  }
}
