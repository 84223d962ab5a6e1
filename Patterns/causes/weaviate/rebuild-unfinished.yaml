title: A rebuild of vector indexes is not finished
explanation: Searches may find nothing, and nodes may still have the rebuild's temporary settings.
class: data-damaged
applies-to: weaviate
evidence:
  - {finding: weaviate/rebuild-open, decisive: true}
requires: [weaviate/rebuild-open]
leads-to: [weaviate/index-gap]
remedy:
  title: Continue the rebuild, unless it is still running
  steps:
    - do: Finish the rebuild, and remove its settings
      command: '{cluster:rebuild-index} --yes'
    - do: Check that search finds all objects
      command: '{cluster:verify}'
      otherwise: []
source: the journal of `logtriage cluster rebuild-index`
