# Helm 4 takes a post-renderer only as a plugin. It finds this one if HELM_PLUGINS names the parent folder.
apiVersion: v1
name: catamaran
version: 1.0.0
type: postrenderer/v1
runtime: subprocess
runtimeConfig:
  platformCommand:
    - command: sh
      args: ["${HELM_PLUGIN_DIR}/post-render.sh"]
