/** A running cluster with its load balancers, and where its machines are. */
import type { Host } from '../hosts/host.ts'
import type { Cluster } from '../kubeadm/cluster.ts'
import { waitFor } from '../wait.ts'
import type { Balancers } from './balancers.ts'
import type { Layout, Site } from './layout.ts'

export class Bench {
  readonly cluster: Cluster
  readonly hosts: Cluster['hosts']
  readonly balancers: Balancers
  /** A recovery replaces it. */
  layout: Layout

  constructor(cluster: Cluster, balancers: Balancers, layout: Layout) {
    this.cluster = cluster
    this.hosts = cluster.hosts
    this.balancers = balancers
    this.layout = layout
  }

  /** Bypasses the API's VIP. A file's own commands go through it, with `hosts.lb.run`. */
  kubectl(args: string, input?: object): Promise<string> {
    return this.cluster.kubectl(args, { server: this.layout.observed, input })
  }

  waitForStatus(object: string, field: string, value: string | number): Promise<void> {
    return waitFor(`${object} to have ${field} ${value}`, () =>
      this.kubectl(`wait ${object} --for 'jsonpath={.status.${field}}=${value}'`),
    )
  }

  hostsAt(...sites: Site[]): Host[] {
    return sites.flatMap(site => this.layout.hostsOf(site)).map(name => this.hosts[name])
  }
}
