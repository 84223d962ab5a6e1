title: A collection or property has an invalid name
explanation:
  - when: [weaviate/request/suffix-reserved]
    text: >-
      Since 1.35.20, 1.36.15 and 1.37.5, Weaviate reserves some endings for new properties. Collections
      from before an upgrade keep working.
  - unless: [weaviate/request/suffix-reserved]
    text: >-
      Names consist of letters, digits and underscores. The property names id, _id and _additional are
      reserved.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/request/name-invalid, decisive: true}
  - {finding: weaviate/request/property-reserved, decisive: true}
  - {finding: weaviate/request/suffix-reserved, decisive: true}
requires: [weaviate/request/name-invalid, weaviate/request/suffix-reserved, weaviate/request/property-reserved]
explains: [weaviate/api/request-failed, weaviate/client/*]
remedy:
  title: Correct the client's request
  steps:
    - do: >-
        Choose another name in the client, such as source_id
      unless: [weaviate/request/suffix-reserved]
    - do: >-
        Rename the property in the client. Since 1.35.20, 1.36.15 and 1.37.5, a new name may not end in
        _temp, _searchable, _rangeable, _propertyLength, _nullState or __meta_count
      when: [weaviate/request/suffix-reserved]
source: see the source of its signature
