product: rundeck
images: [rundeck/rundeck, rundeckpro/enterprise, jordan/rundeck]
ready:
  - 'Grails application running at http'
refuses:
  - says: 'Database may be already in use:'
    class: data-locked
    object: server/data
    means: Another Rundeck has the H2 database open.
    fix: Run only one container on the volume of server/data, or use PostgreSQL or MySQL.
    source: rundeck/rundeck#5972
data:
  - {path: /home/rundeck/server/data}
