#!/bin/sh
# Installs the locked npm packages of a folder into another one: npm_install.sh FROM TO
# It ends with 77 if npm or its registry is missing.
set -eu
for program in node npm flock; do
  command -v $program >/dev/null || { echo "skipped: $program is missing"; exit 77; }
done
mkdir -p "$2"
exec 9>"$2/lock"
flock 9   # Several tests may start at the same time.
cmp -s "$1/package-lock.json" "$2/installed" && exit 0
cp "$1/package.json" "$1/package-lock.json" "$2"
cd "$2"
rm -rf installed node_modules
# Without a registry npm would try for minutes, and some of its versions then end with 0.
# It writes .package-lock.json last.
if timeout 120 npm ci --no-audit --no-fund --fetch-retries=1 --fetch-retry-mintimeout=1000 \
  --fetch-timeout=20000 >npm.log 2>&1 && [ -f node_modules/.package-lock.json ]; then
  cp package-lock.json installed
else
  tail -n 5 npm.log
  echo "skipped: npm cannot get the packages of $1/package.json from its registry"
  exit 77
fi
