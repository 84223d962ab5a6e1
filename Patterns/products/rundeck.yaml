product: rundeck
images: [rundeck/rundeck, rundeckpro/enterprise, jordan/rundeck]
repository: https://github.com/rundeck/rundeck
data:
  - {path: /home/rundeck/server/data}
rules:
  - match: 'Grails application running at http'
    role: ready
  - match: 'Database may be already in use:'
    class: data-locked
    object: server/data
    meaning: Another Rundeck has the H2 database open.
    fix: Run only one container on the server/data volume, or use PostgreSQL or MySQL.
    source: rundeck/rundeck#5972
    examples:
      match:
        - |
          rundeck-1  | Database may be already in use: "/home/rundeck/server/data/grailsdb.mv.db"
          rundeck-1 exited with code 1
