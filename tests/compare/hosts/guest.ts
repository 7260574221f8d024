/**
 * A host with a kernel of its own: QEMU emulates it in the namespaces of an ordinary host. Commands reach it by SSH
 * on a second network card, which stands for its console: no other host sees it, and a cut link does not affect it.
 *
 * The guests' folder holds `vmlinuz`, `initrd.img`, `disk.img` and root's SSH `key`. At boot, the disk's system gives
 * eth1 the console's address and runs `/etc/guest-setup`. `path` leads to QEMU's files, not to the guest's.
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { waitFor } from '../wait.ts'
import { ENVIRONMENT, Host } from './host.ts'
import { shellQuote } from './namespaces.ts'

/** Reserved for documentation (RFC 5737). */
const CONSOLE = { outside: '198.51.100.1', inside: '198.51.100.2' }
const SETUP_FILE = '/etc/guest-setup'
const FAILURE_PAUSE_MS = 3_000
const BOOT_LIMIT_MS = 600_000
/** Garbage collection, signals and post-quantum key exchange are slow to emulate. */
export const GO_SETTINGS = { GOGC: '400', GODEBUG: 'asyncpreemptoff=1,tlsmlkem=0' }
const GO_ENVIRONMENT = Object.entries(GO_SETTINGS).map(([name, value]) => `${name}=${value}`)
/** Run inside the guest, at each boot. */
const SCHEDULER_SETUP = [
  // By default, kubeadm and the kubelet take most of a busy processor from the pods that they wait for.
  'systemctl set-property --runtime system.slice CPUWeight=25',
  // Each change of process empties QEMU's caches.
  'echo 12000000 > /sys/kernel/debug/sched/base_slice_ns',
  'echo NO_WAKEUP_PREEMPTION > /sys/kernel/debug/sched/features',
].join('\n')
const KERNEL_OPTIONS = [
  'root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 no_timer_check',
  // QEMU then translates a program once, rather than at each start.
  'norandmaps',
  // Coarse timers divide by four the context switches, which are slow to emulate.
  'highres=off nohz=off',
  // A second of the guest lasts four billion cycles, so a slower machine gives its programs more time.
  'tsc_early_khz=4000000 tsc=reliable',
  ...GO_ENVIRONMENT.map(setting => `systemd.setenv=${setting}`),
  'mitigations=off init_on_alloc=0 psi=0 modprobe.blacklist=drm,ata_piix,ata_generic,floppy',
].join(' ')

export class Guest extends Host {
  /** Those asked for while the guest was off. */
  private readonly pendingWrites: (() => void)[] = []
  private isSetUp = false

  override createDisk(): void {
    mkdirSync(this.path('/'))
    const base = this.builtFile('disk.img')
    execFileSync('qemu-img', ['create', '-f', 'qcow2', '-F', 'raw', '-b', base, this.path('disk.qcow2')])
    this.write('/etc/hosts', `127.0.0.1 localhost\n${this.address} ${this.name}\n`, 0o644)
  }

  override read(file: string): string {
    return execute(this.commandLine(['cat', file]))
  }

  override write(file: string, content: string, mode = 0o600): void {
    const script = `mkdir -p "$1"; cat > "$0"; chmod ${mode.toString(8)} "$0"; sync "$0"`
    const write = () => execute(this.commandLine(['sh', '-ec', script, file, dirname(file)]), content)
    if (this.isOn) write()
    else this.pendingWrites.push(write)
  }

  /** Pauses after a failure, because a check that polls four times a second would use up the guest's processor. */
  override async run(script: string, input?: string): Promise<string> {
    try {
      // The guest's date drifts, and it would refuse new certificates.
      return await super.run(`date --set @${Date.now() / 1_000} > /dev/null\n${script}`, input)
    } catch (error) {
      await sleep(FAILURE_PAUSE_MS)
      throw error
    }
  }

  override commandLine(command: readonly string[]): string[] {
    const options = [
      'BatchMode=yes',
      'ConnectTimeout=30',
      'LogLevel=error',
      'StrictHostKeyChecking=accept-new',
      `UserKnownHostsFile=${this.path('known-hosts')}`,
      'IdentitiesOnly=yes',
      'ControlMaster=auto',
      'ControlPersist=yes',
      `ControlPath=${this.path(this.port)}`,
    ]
    const ssh = ['ssh', '-F', 'none', '-i', this.builtFile('key'), ...options.map(option => `-o${option}`)]
    const remote = ['env', '-i', ...ENVIRONMENT, ...GO_ENVIRONMENT, ...command].map(shellQuote)
    return [...this.enterCommand(), ...ssh, `root@${CONSOLE.inside}`, ...remote]
  }

  protected override async boot(setup: string): Promise<void> {
    execute([...this.enterCommand(), 'ip', 'link', 'set', 'eth0', 'up', 'master', 'cable'])
    await waitFor(`${this.name} to boot`, () => this.run('echo up'), BOOT_LIMIT_MS).catch((error: Error) => {
      throw new Error(`${error.message}\n${readFileSync(this.path('qemu.log'), 'utf8').slice(-3_000)}`)
    })
    for (const write of this.pendingWrites.splice(0)) write()
    if (this.isSetUp) return
    const mount = `mount --mkdir -t 9p -o trans=virtio,cache=mmap shared ${this.network.options.sharedPath}`
    this.write(SETUP_FILE, `${setup}\nmodprobe 9pnet_virtio; ${mount}\n${SCHEDULER_SETUP}\n`)
    await this.run(`source ${SETUP_FILE}`)
    this.isSetUp = true
  }

  /**
   * One processor: with two, the kernel sometimes panics at boot under QEMU 7.2. `tb-size` and the huge pages are for
   * QEMU's translated code, in which it spends much of its time searching.
   */
  protected override namespaceScript(): string {
    const [kernel, initrd] = ['vmlinuz', 'initrd.img'].map(file => shellQuote(this.builtFile(file)))
    const card = (tap: string) =>
      `-netdev tap,id=${tap},ifname=${tap},script=no,downscript=no -device virtio-net-pci,netdev=${tap}`
    return `cd ${shellQuote(this.path('/'))}
      ip link add cable up type bridge
      ip tuntap add lan mode tap; ip link set lan up master cable
      ip tuntap add console mode tap; ip link set console up; ip address add ${CONSOLE.outside}/24 dev console
      export GLIBC_TUNABLES=glibc.malloc.hugetlb=1
      qemu-system-x86_64 -accel tcg,tb-size=2000 -cpu Nehalem -smp 1 -m 2560 -nodefaults -display none -serial stdio \\
        -kernel ${kernel} -initrd ${initrd} -append '${KERNEL_OPTIONS}' \\
        -drive file=disk.qcow2,if=virtio,cache=unsafe,file.locking=off -device virtio-rng-pci \\
        -virtfs local,path=${shellQuote(this.network.sharedFolder)},mount_tag=shared,security_model=none \\
        ${card('lan')} ${card('console')} &> qemu.log &`
  }

  private builtFile(name: string): string {
    return join(this.network.options.guests!.folder, name)
  }
}

const execute = ([program, ...args]: readonly string[], input = '') =>
  execFileSync(program, args, { input, encoding: 'utf8' })
