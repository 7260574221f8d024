#!/usr/bin/env bash
# Builds the QEMU guest of the recovery drill in $KUBE_GUEST: Debian 13 with systemd, containerd, and the programs of
# $KUBE_BIN. hosts/guest.ts says what it expects of the result. A second run keeps the downloaded Debian.
set -euo pipefail

folder=$(realpath --canonicalize-missing "${KUBE_GUEST:?must name the folder to build in}")
programs=${KUBE_BIN:?must name the folder of the programs: see tests/compare/kubernetes/METHOD.md}
root=$folder/debian
INSTALLED=(kubeadm kubelet kubectl crictl etcd etcdctl etcdutl)
PACKAGES=linux-image-amd64,initramfs-tools,systemd-sysv,udev,dbus,kmod,containerd,runc,containernetworking-plugins
PACKAGES+=,iptables,iproute2,procps,curl,openssl,openssh-server,busybox-static

fail() {
  echo "$1" >&2
  exit 1
}

# Writes its input to the guest's file $1.
write() {
  mkdir -p "$(dirname "$root$1")"
  cat > "$root$1"
}

install_debian() {
  if [[ -e $root.done ]]; then return; fi
  if [[ -e $root ]]; then fail "$root is not a finished download: remove it."; fi
  write /etc/initramfs-tools/conf.d/guest <<< MODULES=list
  printf '%s\n' virtio_pci virtio_blk crc32c_generic ext4 | write /usr/share/initramfs-tools/modules.d/guest
  # Its mounts end with the namespace, even after Ctrl+C.
  unshare --mount --pid --fork debootstrap --variant=minbase --include="$PACKAGES" trixie "$root"
  touch "$root.done"
}

configure_system() {
  rm -f "$folder"/key{,.pub} "$root"/etc/{hostname,resolv.conf} "$root"/etc/systemd/system/timers.target.wants/*
  touch "$root/etc/resolv.conf"
  ssh-keygen -q -t ed25519 -N '' -C guest -f "$folder/key"
  write /root/.ssh/authorized_keys < "$folder/key.pub"
  write /etc/ssh/sshd_config.d/guest.conf <<< 'MaxSessions 100'
  write /etc/guest-setup < /dev/null
  write /etc/systemd/system/guest-setup.service << 'END'
[Unit]
Before=ssh.service kubelet.service
[Service]
Type=oneshot
ExecStart=modprobe virtio_net
ExecStart=ip address add 198.51.100.2/24 dev eth1
ExecStart=ip link set eth1 up
ExecStart=bash -e /etc/guest-setup
END
  ln -sf ../{guest-setup,kubelet}.service "$root/etc/systemd/system/multi-user.target.wants/"
}

install_kubernetes() {
  install "${INSTALLED[@]/#/$programs/}" "$root/usr/bin/"
  mkdir -p "$root/etc/kubernetes/manifests"
  write /etc/sysctl.d/kubernetes.conf <<< net.ipv4.ip_forward=1
  write /etc/systemd/system/kubelet.service << 'END'
[Unit]
After=containerd.service
StartLimitIntervalSec=0
[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=kubelet --config=/var/lib/kubelet/config.yaml --kubeconfig=/etc/kubernetes/kubelet.conf \
  --housekeeping-interval=60s --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf $KUBELET_KUBEADM_ARGS
Restart=always
RestartSec=10
[Install]
WantedBy=multi-user.target
END
  write /etc/containerd/config.toml << END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$(list_images | grep /pause:)"
cni.bin_dir = "/usr/lib/cni"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options.SystemdCgroup = true
END
  write /etc/cni/net.d/pods.conflist << 'END'
{
  "cniVersion": "1.0.0",
  "name": "pods",
  "plugins": [{ "type": "bridge", "ipam": { "type": "host-local", "subnet": "203.0.113.0/24" } }]
}
END
}

list_images() {
  "$programs/kubeadm" config images list --kubernetes-version "$("$programs/kubeadm" version -o short)"
}

# A one-layer archive named $1. Images that are not the control plane's hold only a program that sleeps.
write_image() {
  local image=$1 name scratch digest
  name=$(basename "${image%:*}")
  scratch=$(mktemp -d)
  case $name in
    etcd | kube-apiserver | kube-controller-manager | kube-scheduler)
      install -D "$programs/$name" "$scratch/layer/bin/$name"
      # conda-forge's programs need the loader, although they use no library.
      install -D -t "$scratch/layer/lib64" "$root/usr/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2"
      ;;
    *) install -D "$root/usr/bin/busybox" "$scratch/layer/bin/sleep" ;;
  esac
  tar -C "$scratch/layer" -cf "$scratch/layer.tar" .
  digest=$(sha256sum "$scratch/layer.tar" | cut -d ' ' -f 1)
  cat > "$scratch/config.json" << END
{
  "architecture": "amd64",
  "os": "linux",
  "config": { "Env": ["PATH=/bin"], "Entrypoint": ["sleep", "365d"] },
  "rootfs": { "type": "layers", "diff_ids": ["sha256:$digest"] }
}
END
  echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"$image\"], \"Layers\": [\"layer.tar\"]}]" > "$scratch/manifest.json"
  tar -C "$scratch" -c manifest.json config.json layer.tar | write "/images/$name.tar"
  rm -r "$scratch"
}

# containerd runs only in the guest, which boots once, without a network, to import the images.
write_disk() {
  write /images/import << 'END'
systemctl start containerd
for archive in /images/*.tar; do ctr --namespace k8s.io images import "$archive"; done
rm -r /images
echo 'Images imported'
END
  cp --dereference "$root"/{vmlinuz,initrd.img} "$folder/"
  rm -f "$folder"/disk.{img,partial}
  mke2fs -q -t ext4 -d "$root" "$folder/disk.partial" 12G
  unshare --net qemu-system-x86_64 -accel tcg -cpu Nehalem -smp 1 -m 2048 -nodefaults -display none -no-reboot \
    -device virtio-rng-pci -serial "file:$folder/build.log" -kernel "$folder/vmlinuz" -initrd "$folder/initrd.img" \
    -drive "file=$folder/disk.partial,format=raw,if=virtio,cache=unsafe" \
    -append 'root=/dev/vda rw console=ttyS0 panic=-1 no_timer_check norandmaps mitigations=off systemd.run="bash -e /images/import"'
  grep -q 'Images imported' "$folder/build.log" || fail "The guest did not import its images: see $folder/build.log."
  mv "$folder"/disk.{partial,img}
}

((EUID == 0)) || fail 'debootstrap needs root.'
for program in debootstrap mke2fs ssh-keygen qemu-system-x86_64 "${INSTALLED[@]/#/$programs/}"; do
  command -v "$program" > /dev/null || fail "Cannot find $program: see tests/compare/recovery/README.md."
done
install_debian
configure_system
install_kubernetes
for image in $(list_images) sleep:local; do write_image "$image"; done
write_disk
echo "The guest is in $folder."
