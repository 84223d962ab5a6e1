product: nestjs
title: NestJS
images: [node]
rules:
  - match: "Nest can't resolve dependencies of the {class}"
    class: program-bug
    object: '{class}'
    meaning: A module lacks an import or provider.
    fix: Import the module that exports it; rebuild the image if the code was changed.
    source: nestjs/nest packages/core/errors/messages.ts @00b84e4318a9
  - match: 'Nest cannot create the module instance.'
    class: program-bug
    meaning: Two modules import each other.
    fix: Use forwardRef() on both sides.
    source: nestjs/nest packages/core/errors/messages.ts @00b84e4318a9
  - match: 'Nest cannot export a provider/module that is not a part of the currently processed module ({module}).'
    class: program-bug
    object: '{module}'
    meaning: A module exports a provider or module that is not part of it.
    fix: Add it to the providers or imports.
    source: nestjs/nest packages/core/errors/messages.ts @00b84e4318a9
  - match: 'Unable to load @nestjs/microservices package.'
    class: module-missing
    object: '@nestjs/microservices'
    meaning: The package is not in the image.
    fix: Add it to the dependencies, not to devDependencies.
    source: nestjs/nest packages/core/errors/messages.ts @00b84e4318a9
  - match: 'Unable to connect to the database. Retrying ({cause}'
    class: connection-refused
    object: DB_HOST
    meaning: The database does not answer; it tries nine more times.
    fix: Use the service name and wait for the database.
    source: nestjs/typeorm lib/common/typeorm.utils.ts @69d4cd8
