# npm, Yarn, pnpm, Corepack and node-gyp.
rules:
  - match:
      - 'ERESOLVE unable to resolve'
      - 'ERESOLVE could not resolve'
      - 'npm {:word} code ERESOLVE'
    class: module-missing
    title: The peer dependencies of two packages conflict
    meaning: npm 7 and later refuse versions outside a package's peer range.
    fix: >-
      Choose versions in package.json whose peer dependencies agree; npm lists the conflict below that line. If the project
      relies on --legacy-peer-deps, use it in the build too.
    examples:
      match:
        - 'npm error ERESOLVE unable to resolve dependency tree'

  - match: 'can only install {}with an existing package-lock.json'
    class: file-missing
    title: npm ci has no lock file
    meaning: package-lock.json does not exist, is not copied, or is excluded by .dockerignore.
    fix: Run `npm install` in the project if the file is missing, and COPY package-lock.json before this step.
    examples:
      match:
        - 'npm error The `npm ci` command can only install with an existing package-lock.json or'

  - match:
      - 'can only install packages when your package.json and package-lock.json'
      - 'npm {:word} Missing: {} from lock file'
      - "Invalid: lock file's {} does not satisfy"
    class: setting-invalid
    title: package-lock.json does not match package.json
    meaning: The dependencies were edited after the lock file was written, or another npm version wrote it.
    fix: Run `npm install` in the project with the image's npm version, commit package-lock.json, and build again.
    examples:
      match:
        - 'npm error `npm ci` can only install packages when your package.json and package-lock.json or npm-shrinkwrap.json are in sync.'

  - match:
      - 'Could not read package.json: Error: ENOENT: no such file or directory'
      - "enoent ENOENT: no such file or directory, open '{}/package.json'"
      - "Couldn't find a package.json file in"
      - 'ERR_PNPM_NO_PKG_MANIFEST'
      - 'ERR_PNPM_NO_IMPORTER_MANIFEST_FOUND'
    class: file-missing
    title: The working directory has no package.json
    meaning: The file is not copied, the command runs in another folder, or a mount hides the folder.
    fix: >-
      Set WORKDIR to the application's folder, and COPY package.json there before the command. Check that a volume mounted
      there has the file too.
    examples:
      match:
        - "npm error enoent Could not read package.json: Error: ENOENT: no such file or directory, open '/app/package.json'"

  - match: 'Tracker "idealTree" already exists'
    class: setting-missing
    title: npm runs in the root folder
    meaning: npm cannot install a project in /.
    fix: Add `WORKDIR /app` before the COPY and RUN steps.
    examples:
      match:
        - 'npm ERR! Tracker "idealTree" already exists'

  - match:
      - 'The engine "node" is incompatible with this module'
      - 'npm {:word} code EBADENGINE'
      - 'npm err{} Not compatible with your version of node'
      - 'notsup Required: {{"node"'
      - 'ERR_PNPM_UNSUPPORTED_ENGINE'
      - 'This version of pnpm requires at least Node.js'
    class: module-missing
    title: A package needs another Node.js version
    meaning: The base image's Node.js is outside the range that the package allows.
    fix: >-
      Change the tag after FROM to a Node version in the required range, or pin a version of the package that supports the
      image's.
    examples:
      match:
        - 'error vite@6.0.0: The engine "node" is incompatible with this module. Expected version ">=18". Got "16.20.2"'

  - match: 'notsup Unsupported platform for'
    class: wrong-platform
    title: A dependency is for another operating system
    meaning: package.json requires a package that exists only for the developer's platform.
    fix: Remove it from the dependencies, or move it to optionalDependencies.
    examples:
      match:
        - 'npm error notsup Unsupported platform for fsevents@2.3.3: wanted {"os":"darwin"}'

  - match:
      - 'No matching version found for'
      - 'Couldn''t find any versions for "'
    class: module-missing
    title: The registry does not have the requested version
    meaning: The version does not exist, or has not reached your registry mirror.
    fix: Choose a version from `npm view PACKAGE versions`, and correct package.json.
    examples:
      match:
        - 'npm error notarget No matching version found for express@9.9.9.'

  - match:
      - 'npm {:word} 404 Not Found - GET'
      - 'ERR_PNPM_FETCH_404'
    class: module-missing
    title: The registry does not have the package
    meaning: The name is wrong, or the package is private and the build has no .npmrc.
    fix: >-
      Check the package's name. For a private registry, provide .npmrc as a build secret, with `RUN
      --mount=type=secret,id=npmrc,target=/root/.npmrc`.
    examples:
      match:
        - 'npm error 404 Not Found - GET https://registry.npmjs.org/@shop%2fui - Not found'

  - match:
      - 'npm {:word} code E401'
      - 'npm {:word} code E403'
      - 'npm {:word} code ENEEDAUTH'
      - 'npm {:word} 401 Unauthorized'
      - 'npm {:word} Unable to authenticate'
      - 'npm {:word} Incorrect or missing password'
      - 'ERR_PNPM_FETCH_401'
      - 'Failed to replace env in config'
    class: wrong-credentials
    title: The npm registry rejected the login
    meaning: The build does not have your .npmrc, or its token is missing or has expired.
    fix: Provide .npmrc with a valid token as a build secret, with `RUN --mount=type=secret,id=npmrc,target=/root/.npmrc`.
    examples:
      match:
        - 'npm error code E401'

  - match:
      - 'code EINTEGRITY'
      - 'integrity checksum failed when using'
      - 'ERR_PNPM_TARBALL_INTEGRITY'
    class: data-damaged
    title: A package does not match the checksum in the lock file
    meaning: The download or cache is damaged, or the registry serves different content for that version.
    fix: >-
      Run `npm cache verify`, and try again. If it still fails, verify the package's source before you update its entry in the
      lock file.
    examples:
      match:
        - 'npm error code EINTEGRITY'

  - match:
      - 'npm {:word} request to {} failed, reason: getaddrinfo'
      - 'npm {:word} network request to'
      - 'This is a problem related to network connectivity'
      - 'registry.yarnpkg.com{}ESOCKETTIMEDOUT'
      - 'ERR_PNPM_META_FETCH_FAIL'
    class: peer-unreachable
    title: The package manager cannot reach the npm registry
    meaning: DNS, a proxy or a slow network blocks the download inside the container.
    check: >-
      Run `docker run --rm busybox nslookup registry.npmjs.org`. If it fails, set a DNS server under "dns" in daemon.json.
      Otherwise pass your proxy as the build argument https_proxy, or raise the network timeout.
    examples:
      match:
        - 'npm error request to https://registry.npmjs.org/express failed, reason: getaddrinfo EAI_AGAIN registry.npmjs.org'

  - match:
      - 'npm {:word} request to {} failed, reason: self-signed certificate'
      - 'npm {:word} request to {} failed, reason: unable to get local issuer certificate'
    class: tls
    title: npm does not trust the registry's certificate
    meaning: A company proxy or a private registry uses a CA that Node.js does not know.
    fix: Copy the CA certificate into the image, and set NODE_EXTRA_CA_CERTS to its path.
    examples:
      match:
        - 'npm error request to https://registry.npmjs.org/express failed, reason: self-signed certificate in certificate chain'

  - match:
      - 'npm {:word} Error: EACCES: permission denied'
      - 'Your cache folder contains root-owned files'
    class: path-not-permitted
    title: npm may not write to its folder
    meaning: The folder belongs to root, but npm runs as another user.
    fix: >-
      Give that user the application's folder in the Dockerfile, with `COPY --chown=node:node` and `RUN chown node:node /app`
      before USER. Install global packages before USER, and set npm_config_cache if the user has no home folder.
    examples:
      match:
        - "npm error Error: EACCES: permission denied, mkdir '/app/node_modules'"

  - match:
      - 'Could not find any Python installation'
      - "Can't find Python executable"
      - 'stack Error: not found: make'
      - 'gyp ERR! find Python'
    class: module-missing
    title: node-gyp lacks Python or a compiler
    meaning: A dependency has no prebuilt binary for this image, so it must be compiled.
    fix: >-
      Install the tools before this step: `apk add --no-cache python3 make g++` on Alpine, or `apt-get update && apt-get
      install -y python3 make g++` on Debian.
    examples:
      match:
        - 'gyp ERR! stack Error: Could not find any Python installation to use'

  - match:
      - ': husky: not found'
      - 'husky: command not found'
    class: start-command-broken
    title: The prepare script needs husky, which is not installed
    meaning: A production installation omits devDependencies, but still runs the prepare script.
    fix: Run `npm pkg delete scripts.prepare` in the Dockerfile before the installation.
    examples:
      match:
        - 'sh: 1: husky: not found'

  - match:
      - ': tsc: not found'
      - ': vite: not found'
      - ': nest: not found'
      - ': ng: not found'
      - ': webpack: not found'
      - ': vue-cli-service: not found'
      - ': react-scripts: not found'
      - ': nodemon: not found'
      - ': ts-node: not found'
      - ': cross-env: not found'
    class: start-command-broken
    title: A build tool from devDependencies is not installed
    meaning: >-
      NODE_ENV=production and --omit=dev leave out devDependencies. A mount over the application's folder also hides
      node_modules.
    fix: >-
      Check that package.json lists the tool, and install with `npm ci --include=dev` in the stage that runs it. If you mount
      the sources, add a separate volume for node_modules.
    examples:
      match:
        - 'sh: 1: tsc: not found'

  - match:
      - ': pnpm: not found'
      - 'pnpm: command not found'
    class: start-command-broken
    title: The image has no pnpm
    meaning: Node.js images do not include pnpm, and each stage of a Dockerfile starts from its own base image.
    fix: >-
      Add `RUN npm install -g pnpm` to the Dockerfile stage that runs pnpm, and rebuild the image. `RUN corepack enable` works
      too, but from Node.js 25 on you must first install Corepack with npm.
    examples:
      match:
        - '/bin/sh: pnpm: not found'

  - match:
      - 'ERR_PNPM_OUTDATED_LOCKFILE'
      - 'ERR_PNPM_NO_LOCKFILE'
      - 'ERR_PNPM_LOCKFILE_CONFIG_MISMATCH'
      - 'ERR_PNPM_LOCKFILE_BREAKING_CHANGE'
    class: setting-invalid
    title: pnpm-lock.yaml is missing or out of date
    meaning: A frozen installation needs a lock file that matches package.json and the version of pnpm.
    fix: Run `pnpm install` in the project, and COPY pnpm-lock.yaml before this step. Use the same pnpm version in the image.
    examples:
      match:
        - 'ERR_PNPM_OUTDATED_LOCKFILE  Cannot install with "frozen-lockfile" because pnpm-lock.yaml is not up to date with package.json'

  - match: 'ERR_PNPM_ABORTED_REMOVE_MODULES_DIR_NO_TTY'
    class: setting-invalid
    title: pnpm wants to replace node_modules, but cannot ask
    meaning: The folder was installed elsewhere or with other options.
    fix: Add node_modules to .dockerignore, and set `ENV CI=true` before this step.
    examples:
      match:
        - 'ERR_PNPM_ABORTED_REMOVE_MODULES_DIR_NO_TTY  Aborted removal of modules directory due to no TTY'

  - match:
      - 'Your lockfile needs to be updated'
      - 'lockfile would have been {:word} by this install'
    class: setting-invalid
    title: yarn.lock is missing or out of date
    meaning: A frozen installation needs a lock file that matches every package.json.
    fix: Run `yarn install` in the project, and COPY yarn.lock and each workspace's package.json before this step.
    examples:
      match:
        - 'error Your lockfile needs to be updated, but yarn was run with `--frozen-lockfile`.'

  - match: 'However the current global version of Yarn is'
    class: module-missing
    title: The project needs another version of Yarn
    meaning: The image has Yarn 1, and later versions are installed through Corepack.
    fix: Add `RUN corepack enable` before this step. From Node.js 25 on, first install Corepack with `npm install -g --force corepack`.
    examples:
      match:
        - 'error This project''s package.json defines "packageManager": "yarn@4.5.0". However the current global version of Yarn is 1.22.22.'

  - match: 'Cannot find matching keyid'
    class: tls
    title: Corepack has outdated signing keys
    meaning: The npm registry changed its keys after this Corepack was released.
    fix: Use a current Node.js image, or run `npm install -g corepack@latest` before Corepack is used.
    examples:
      match:
        - 'Error: Cannot find matching keyid: {"signatures":[]}'

  - match:
      - 'Unsupported URL Type "workspace:"'
      - 'ERR_PNPM_WORKSPACE_PKG_NOT_FOUND'
    class: module-missing
    title: A workspace dependency cannot be resolved
    meaning: The package is part of a monorepo, whose other packages or package manager the build lacks.
    fix: Build from the repository's root, copy the workspace's packages, and install with the project's own package manager.
    examples:
      match:
        - 'npm error Unsupported URL Type "workspace:": workspace:*'

  - match:
      - 'Cannot download "https://github.com/sass/node-sass/'
      - 'gyp ERR! cwd {}/node_modules/node-sass'
    class: module-missing
    title: node-sass does not support this Node.js version
    meaning: node-sass is discontinued, and each version has binaries for only a few Node.js releases.
    fix: >-
      Replace node-sass with sass in package.json, or pin the base image to the Node version that the project was written for.
    examples:
      match:
        - 'Cannot download "https://github.com/sass/node-sass/releases/download/v4.14.1/linux-x64-115_binding.node":'

  - match:
      - 'npm {:word} Missing script:'
      - 'ERR_PNPM_NO_SCRIPT'
    class: start-command-broken
    title: package.json has no such script
    meaning: The command names a script that the package.json in the working directory does not define.
    fix: >-
      Use a script that `npm run` lists, or add it under "scripts" in package.json. Check that WORKDIR has the right
      package.json.
    examples:
      match:
        - 'npm error Missing script: "start"'
