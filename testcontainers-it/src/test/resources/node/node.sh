#!/bin/bash
# A container host for tests: a one-node Kubernetes, or a Docker engine. It lives in namespaces of
# its own, has no route out, and cannot change the machine's kernel settings. Needs root and cgroup v1.
#
#   node.sh up DIR kubernetes|docker   start it in a new folder; its logs go to DIR/log
#   node.sh run DIR COMMAND...         run a program of this machine on the node
#   node.sh app DIR COMMAND...         the same at 10.245.0.2, the address of the applications
#   node.sh load DIR ARCHIVE           import the output of docker save
#   node.sh down DIR                   end all its processes, if it runs; DIR stays
#
# The node is 10.244.0.1. DIR/hosts is its /etc/hosts. It has its own /run, /var/lib and /var/log,
# so DIR and the programs must lie elsewhere. Programs come from NODE_PROGRAMS, then from PATH.
#
# With NODE_ENGINE (a DOCKER_HOST) or NODE_KUBECONFIG (a file), "up" starts nothing. Commands then run
# on this machine against that engine or Kubernetes, and "app" in the network namespace NODE_NETNS.
set -euo pipefail

NODE_IP=10.244.0.1
POD_RANGE=10.244.0.0/24
SERVICE_RANGE=10.96.0.0/16
API_SERVICE_IP=10.96.0.1
SANDBOX_IMAGE=localhost/pause:1
CNI_PLUGINS=/usr/lib/cni
CONTROLLERS=(cpu cpuacct cpuset memory devices freezer blkio pids)
NAMESPACES=(--net --mount --pid --ipc --uts --cgroup)

fail() { echo "node.sh: $*" >&2; exit 1; }
usage() { sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 2; }

# wait_for SECONDS WHAT COMMAND...
wait_for() {
    local deadline=$((SECONDS + $1))
    until "${@:3}" >"$dir/log/wait.log" 2>&1; do
        ((SECONDS < deadline)) || fail "waited $1 s for $2; see $dir/log"
        sleep 0.5
    done
}

daemon() { "$@" >"$dir/log/$1.log" 2>&1 & }

# --- isolation

# The node's cgroups are children of the caller's, whose limits therefore hold.
create_cgroups() {
    local controller parent own
    for controller in "${CONTROLLERS[@]}"; do
        parent=$(findmnt -nf -t cgroup -O "$controller" -o TARGET) ||
            fail "the cgroup v1 controller $controller is not mounted"
        parent+=$(grep -E "[:,]$controller[:,]" /proc/self/cgroup | cut -d: -f3)
        own=${parent%/}/catamaran-node-$(cksum <<<"$dir" | cut -d' ' -f1)
        mkdir -p "$own"
        echo "$own" >>"$dir/cgroups"
        if [ "$controller" = cpuset ]; then
            cat "$parent/cpuset.cpus" >"$own/cpuset.cpus"
            cat "$parent/cpuset.mems" >"$own/cpuset.mems"
        fi
    done
}

enter_cgroups() {
    local cgroup
    for cgroup in $(<"$dir/cgroups"); do echo "$BASHPID" >"$cgroup/cgroup.procs"; done
}

# The machine's id of the node's process 1. Its argument tells it from a later process with that id.
init_pid() {
    [ -s "$dir/pid" ] && grep -qszxF "$dir" "/proc/$(<"$dir/pid")/cmdline" && cat "$dir/pid"
}

mount_own_files() {
    local folder
    mount -t tmpfs tmpfs /run
    for folder in lib log; do
        mkdir "var-$folder"
        mount --bind "var-$folder" "/var/$folder"
    done
    printf '%s\n' '127.0.0.1 localhost' "$NODE_IP node" >hosts
    printf '%s\n' "nameserver $NODE_IP" >resolv.conf
    mount --bind hosts /etc/hosts
    mount --bind resolv.conf /etc/resolv.conf
}

# In a cgroup namespace, a new mount of a hierarchy shows only the node's subtree.
mount_own_cgroups() {
    local controller
    umount -R /sys
    mount -t sysfs -o ro sysfs /sys
    mount -t tmpfs -o mode=755 tmpfs /sys/fs/cgroup
    for controller in "${CONTROLLERS[@]}"; do
        mkdir "/sys/fs/cgroup/$controller"
        mount -t cgroup -o "$(grep -E "[:,]$controller[:,]" /proc/self/cgroup | cut -d: -f2)" \
            cgroup "/sys/fs/cgroup/$controller"
    done
}

# Only the network settings stay writable, because they belong to the namespace. The kubelet insists
# on six values that are machine-wide, so it is shown plain files with them.
protect_kernel_settings() {
    local setting file
    mount --bind /proc/sys /proc/sys
    mount --bind /proc/sys/net /proc/sys/net
    mount -o remount,bind,ro /proc/sys
    mkdir sysctl
    for setting in kernel/panic=10 kernel/panic_on_oops=1 kernel/keys/root_maxkeys=1000000 \
        kernel/keys/root_maxbytes=25000000 vm/overcommit_memory=1 vm/panic_on_oom=0; do
        file=sysctl/$(basename "${setting%=*}")
        echo "${setting#*=}" >"$file"
        mount --bind -o ro "$file" "/proc/sys/${setting%=*}"
    done
}

create_network() {
    hostname node
    ip link set lo up
    # without an address of its own, a bridge takes another whenever a port comes or goes
    ip link add cni0 address 02:00:0a:f4:00:01 up type bridge
    ip address add "$NODE_IP/24" dev cni0
    echo 1 >/proc/sys/net/ipv4/ip_forward
    ip netns add app
    ip link add app0 up type veth peer name eth0 netns app
    ip address add 10.245.0.1/24 dev app0
    ip -n app link set lo up
    ip -n app link set eth0 up
    ip -n app address add 10.245.0.2/24 dev eth0
    ip -n app route add default via 10.245.0.1
}

# --- Docker

start_docker() {
    # dockerd writes a key there
    mkdir etc-docker
    [ ! -d /etc/docker ] || mount --bind etc-docker /etc/docker
    cat >containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.grpc.v1.cri"]
END
    daemon containerd --config containerd.toml
    wait_for 120 containerd ctr version
    daemon dockerd --containerd /run/containerd/containerd.sock --exec-opt native.cgroupdriver=cgroupfs
    wait_for 240 dockerd docker info
    iptables -I DOCKER-USER -i app0 -j ACCEPT
}

# --- Kubernetes

# The image that holds a pod's namespaces cannot be pulled, so it is made here.
import_sandbox_image() {
    mkdir sandbox
    gcc -static -s -o sandbox/pause -x c - <<END
#include <signal.h>
#include <unistd.h>
int main(void) { signal(SIGCHLD, SIG_IGN); signal(SIGTERM, _exit); while (1) pause(); }
END
    tar -C sandbox -cf sandbox/layer.tar pause
    cat >sandbox/config.json <<END
{"os": "linux", "architecture": "$(dpkg --print-architecture)", "config": {"Entrypoint": ["/pause"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum sandbox/layer.tar | cut -d' ' -f1)"]}}
END
    echo "[{\"Config\": \"config.json\", \"Layers\": [\"layer.tar\"], \"RepoTags\": [\"$SANDBOX_IMAGE\"]}]" \
        >sandbox/manifest.json
    tar -C sandbox -c manifest.json config.json layer.tar | ctr -n k8s.io images import -
}

start_runtime() {
    mkdir cni
    cat >cni/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{
  "type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "subnet": "$POD_RANGE", "gateway": "$NODE_IP", "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
    cat >containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$SANDBOX_IMAGE"
disable_apparmor = true
# lowering a score needs CAP_SYS_RESOURCE, which root may lack
restrict_oom_score_adj = true
cni = { bin_dir = "$CNI_PLUGINS", conf_dir = "$dir/cni" }
END
    daemon containerd --config containerd.toml
    wait_for 120 containerd ctr version
    import_sandbox_image
}

# One self-signed certificate serves as authority, server, administrator and signer of tokens.
start_control_plane() {
    openssl req -x509 -newkey rsa:2048 -nodes -days 7 -keyout key.pem -out cert.pem \
        -subj /O=system:masters/CN=admin -addext "subjectAltName=IP:$NODE_IP,IP:$API_SERVICE_IP" 2>/dev/null
    cat >kubeconfig <<END
apiVersion: v1
kind: Config
clusters: [{name: node, cluster: {server: "https://$NODE_IP:6443", certificate-authority: "$dir/cert.pem"}}]
users: [{name: admin, user: {client-certificate: "$dir/cert.pem", client-key: "$dir/key.pem"}}]
contexts: [{name: node, context: {cluster: node, user: admin}}]
current-context: node
END
    daemon etcd --data-dir etcd
    daemon kube-apiserver --etcd-servers http://127.0.0.1:2379 --authorization-mode RBAC \
        --advertise-address "$NODE_IP" --service-cluster-ip-range "$SERVICE_RANGE" \
        --tls-cert-file cert.pem --tls-private-key-file key.pem --client-ca-file cert.pem \
        --kubelet-client-certificate cert.pem --kubelet-client-key key.pem \
        --kubelet-preferred-address-types InternalIP --service-account-issuer https://kubernetes.default.svc \
        --feature-gates MutatingAdmissionPolicy=true --runtime-config admissionregistration.k8s.io/v1beta1=true \
        --service-account-key-file cert.pem --service-account-signing-key-file key.pem
    wait_for 300 "the API server" kubectl get --raw /readyz
    daemon kube-scheduler --kubeconfig kubeconfig --secure-port 0 --leader-elect=false
    daemon kube-controller-manager --kubeconfig kubeconfig --secure-port 0 --leader-elect=false \
        --root-ca-file cert.pem --service-account-private-key-file key.pem \
        --flex-volume-plugin-dir /var/lib/kubelet/volume-plugins
}

start_kubelet() {
    cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: "$dir/cert.pem"}}
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
volumePluginDir: /var/lib/kubelet/volume-plugins
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
oomScoreAdj: 0
protectKernelDefaults: true
clusterDomain: cluster.local
clusterDNS: [$NODE_IP]
resolvConf: ""
# no image could be pulled again
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi, nodefs.available: 200Mi, imagefs.available: 200Mi}
END
    daemon kubelet --kubeconfig kubeconfig --config kubelet.yaml --node-ip "$NODE_IP"
}

start_services_and_dns() {
    ip route add "$SERVICE_RANGE" dev cni0
    # 0 leaves the size of the conntrack table alone, which is machine-wide
    daemon kube-proxy --kubeconfig kubeconfig --proxy-mode iptables --cluster-cidr "$POD_RANGE" \
        --conntrack-max-per-core 0 --oom-score-adj 0
    cat >Corefile <<END
. {
    bind $NODE_IP
    kubernetes cluster.local in-addr.arpa {
        kubeconfig $dir/kubeconfig node
    }
}
END
    daemon coredns -conf Corefile
}

is_schedulable() {
    kubectl wait node/node --for condition=Ready --timeout 5s &&
        [ -z "$(kubectl get node/node -o 'jsonpath={.spec.taints}')" ] &&
        kubectl get serviceaccount/default configmap/kube-root-ca.crt
}

start_kubernetes() {
    start_runtime
    start_control_plane
    start_kubelet
    start_services_and_dns
    wait_for 300 "the node" is_schedulable
    wait_for 120 DNS getent hosts kubernetes.default.svc.cluster.local
    wait_for 120 kube-proxy kubectl --server "https://$API_SERVICE_IP" --request-timeout 2s get --raw /readyz
}

# --- verbs

use_given() {
    mkdir -p "$dir"
    if [ "$1" = docker ]; then
        echo "DOCKER_HOST=$NODE_ENGINE" >"$dir/given"
    else
        (umask 077 && kubectl --kubeconfig "$NODE_KUBECONFIG" config view --minify --flatten >"$dir/kubeconfig")
        echo "KUBECONFIG=$dir/kubeconfig" >"$dir/given"
    fi
}

up() {
    local kind=${1:-} program programs=(containerd ctr runc iptables ip unshare nsenter findmnt)
    if [[ ($kind = docker && -n ${NODE_ENGINE:-}) || ($kind = kubernetes && -n ${NODE_KUBECONFIG:-}) ]]; then
        use_given "$kind"
        return
    fi
    [ "$EUID" = 0 ] || fail "it needs root"
    case $kind in
    docker) programs+=(dockerd docker) ;;
    kubernetes)
        programs+=(etcd kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl
            coredns conntrack openssl gcc "$CNI_PLUGINS/bridge")
        ;;
    *) usage ;;
    esac
    PATH=${NODE_PROGRAMS:+$NODE_PROGRAMS:}$PATH:/usr/sbin:/sbin
    for program in "${programs[@]}"; do
        command -v "$program" >/dev/null || fail "$program is not installed"
    done
    [[ $dir/ != @(/run/*|/var/lib/*|/var/log/*|*[[:space:]]*) ]] ||
        fail "$dir has a blank, or lies in /run, /var/lib or /var/log"
    [ -z "$(ls -A "$dir" 2>/dev/null)" ] || fail "$dir is not empty"
    mkdir -p "$dir/log"
    echo "$PATH" >"$dir/path"
    trap down EXIT
    create_cgroups
    (
        enter_cgroups
        exec setsid env -i PATH="$PATH" HOME="$dir" KUBECONFIG="$dir/kubeconfig" \
            unshare "${NAMESPACES[@]}" --fork --propagation private bash "$(realpath "$0")" init "$dir" "$kind"
    ) </dev/null >"$dir/log/node.log" 2>&1 &
    until [ -e "$dir/ready" ]; do
        kill -0 $! 2>/dev/null || fail "the node has ended: $(tail -n 3 "$dir/log/node.log")"
        sleep 0.2
    done
    trap - EXIT
}

# Process 1 of the node.
init() {
    local pid _
    [ $$ = 1 ] || usage
    cd "$dir"
    # /proc is still the machine's, and tells the id by which the other verbs find this process
    read -r pid _ </proc/self/stat
    echo "$pid" >pid
    mount -t proc proc /proc
    mount_own_files
    mount_own_cgroups
    protect_kernel_settings
    mount --make-rshared /
    create_network
    "start_$1"
    touch ready
    # the shell reaps orphans while it waits
    while true; do sleep 1h & wait $! || true; done
}

run() {
    local pid
    [ ! -f "$dir/given" ] || exec env -u DOCKER_CONTEXT "$(<"$dir/given")" "$@"
    pid=$(init_pid) || fail "no node runs in $dir"
    enter_cgroups
    unset DOCKER_HOST DOCKER_CONTEXT http_proxy https_proxy HTTP_PROXY HTTPS_PROXY
    PATH=$(<"$dir/path") HOME=$dir KUBECONFIG=$dir/kubeconfig \
        exec nsenter --target "$pid" "${NAMESPACES[@]}" env --chdir "$PWD" "$@"
}

app() {
    [ -f "$dir/given" ] || NODE_NETNS=app
    run ${NODE_NETNS:+nsenter "--net=/run/netns/$NODE_NETNS"} "$@"
}

load() {
    if [ -e "$dir/kubeconfig" ]; then run ctr -n k8s.io images import "$1"; else run docker load -i "$1"; fi
}

# With process 1 the kernel ends all others, and so the mounts and the network.
down() {
    local pid cgroup
    [ ! -f "$dir/given" ] || rm -f "$dir/given" "$dir/kubeconfig"
    [ -f "$dir/cgroups" ] || return 0
    if pid=$(init_pid); then kill -KILL "$pid"; fi
    for cgroup in $(<"$dir/cgroups"); do
        [ ! -d "$cgroup" ] || wait_for 120 "$cgroup to be empty" find "$cgroup" -depth -type d -delete
    done
    rm -f "$dir/cgroups" "$dir/pid" "$dir/ready"
}

(($# >= 2)) || usage
dir=$(realpath -m "$2")
case $1 in
up | init | run | app | load | down) "$1" "${@:3}" ;;
*) usage ;;
esac
