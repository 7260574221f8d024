/** The names of `logo-files.ts`, in a module that Node can load. */
export const LOGO_NAMES = [
  'argo',
  'ceph',
  'cilium',
  'docker',
  'elasticsearch',
  'etcd',
  'kafka',
  'kubernetes',
  'longhorn',
  'spinnaker',
  'talos',
  'zfs',
] as const
