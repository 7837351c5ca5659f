# Sourced after scenarios/prepare.sh by the scripts that need tools of conda-forge.

# environment FOLDER PACKAGE...: installs packages of conda-forge, unless the folder has exactly these.
environment() {
  folder=$1; shift
  [ "$(cat "$folder/requested" 2>/dev/null)" != "$*" ] || return 0
  has micromamba || { say "This needs micromamba, to install from conda-forge: $*"; exit 1; }
  say "Installing $*"
  rm -rf "$folder"
  quietly "$folder.log" micromamba create --yes --prefix "$folder" --override-channels --channel conda-forge "$@"
  echo "$*" >"$folder/requested"
}
