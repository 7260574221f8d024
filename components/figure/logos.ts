/** Product logos from Simple Icons. They only identify the product named beside them; see docs/dependencies.md. */
import kafka from 'simple-icons/icons/apachekafka.svg?raw'
import argo from 'simple-icons/icons/argo.svg?raw'
import ceph from 'simple-icons/icons/ceph.svg?raw'
import cilium from 'simple-icons/icons/cilium.svg?raw'
import docker from 'simple-icons/icons/docker.svg?raw'
import elasticsearch from 'simple-icons/icons/elasticsearch.svg?raw'
import etcd from 'simple-icons/icons/etcd.svg?raw'
import kubernetes from 'simple-icons/icons/kubernetes.svg?raw'
import longhorn from 'simple-icons/icons/longhorn.svg?raw'
import zfs from 'simple-icons/icons/openzfs.svg?raw'
import spinnaker from 'simple-icons/icons/spinnaker.svg?raw'
import talos from 'simple-icons/icons/talos.svg?raw'
import type { LOGO_NAMES } from '../../core/drawing/logo-names.ts'

export type LogoName = (typeof LOGO_NAMES)[number]

const FILES: Record<LogoName, string> = {
  argo,
  ceph,
  cilium,
  docker,
  elasticsearch,
  etcd,
  kafka,
  kubernetes,
  longhorn,
  spinnaker,
  talos,
  zfs,
}

export const isLogo = (name: string): name is LogoName => Object.hasOwn(FILES, name)

/** Path data in a square of 24 units. */
export const logoPath = (name: LogoName): string => / d="([^"]+)"/.exec(FILES[name])![1]
