# The lock files of package managers.
#
# update: the command that writes the file from the manifest.
# strict, loose: the installation that needs the file, and the one that does not.
- {name: package-lock.json, manifest: package.json, update: npm install --package-lock-only, strict: npm ci, loose: npm install}
- {name: pnpm-lock.yaml, manifest: package.json, update: pnpm install --lockfile-only, strict: --frozen-lockfile, loose: --no-frozen-lockfile}
- {name: yarn.lock, manifest: package.json, update: yarn install}
- {name: uv.lock, manifest: pyproject.toml, update: uv lock}
- {name: poetry.lock, manifest: pyproject.toml, update: poetry lock}
- {name: Pipfile.lock, manifest: Pipfile, update: pipenv lock}
