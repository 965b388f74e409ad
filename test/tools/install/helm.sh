#!/bin/sh
# Checks the Helm chart without a cluster: `helm lint`, and the rendered objects against the schemas
# of Kubernetes, which the package kubernetes-validate includes.
#
#   test/tools/install/helm.sh          run the checks
#   test/tools/install/helm.sh ARG...   run helm
#
# It uses the helm on the PATH, or else installs conda-forge's in .cache/helm with micromamba.
set -eu
cd "$(dirname "$0")/../../.."
PATH=$PATH:$PWD/.cache/helm/bin
if ! command -v helm >/dev/null; then
	command -v micromamba >/dev/null || { echo "test/tools/install/helm.sh: install helm, or micromamba" >&2; exit 1; }
	micromamba create --quiet --yes --prefix "$PWD/.cache/helm" --channel conda-forge kubernetes-helm >&2
fi
[ $# = 0 ] || exec helm "$@"

venv=.cache/kubernetes-validate
if [ ! -x "$venv/bin/kubernetes-validate" ]; then
	python3 -m venv --clear "$venv"
	"$venv/bin/python" -m pip install --quiet --disable-pip-version-check kubernetes-validate==1.37.0
fi
temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT

# Checks the chart with the example's values and further options of helm.
check() {
	set -- deploy/helm/aether-gateway --values deploy/helm/example-values.yaml "$@"
	helm lint --strict "$@"
	helm template aether "$@" >"$temp/objects.yaml"
	"$venv/bin/kubernetes-validate" --strict "$temp/objects.yaml"
}
check
check --set replicas=1,files.existingClaim=files,config.redis=null,migrate=false,disruptionBudget.enabled=false
check --set tls.existingSecret=tls,secrets.redisPassword=redis,strategy=Recreate,service.type=LoadBalancer,service.annotations.a=b \
	--set 'imagePullSecrets[0].name=a,podLabels.a=b,podAnnotations.a=b,priorityClassName=a,nodeSelector.a=b,tolerations[0].key=a' \
	--set 'extraEnv[0].name=A,extraEnv[0].value=b,extraVolumes[0].name=a,extraVolumeMounts[0].name=a,extraVolumeMounts[0].mountPath=/a'
