class: data-damaged
title: The stored data is damaged
rules:
  - class: data-damaged
    match:
      - 'invalid page in block {} of relation {path}'
      - 'could not read block {} in file "{path}": {cause}'
      - 'Short read or OOM loading DB. Unrecoverable error, aborting now.'
      - 'Database page corruption on disk or a failed file read'
      - 'Corruption: {cause}'
      # Without a file, this error also comes from a terminal that was closed.
      - 'Input/output error: ''{path}'''
      - ': Input/output error'
      - 'unexpected end of file'
      - 'badmatch,eof'
      - 'short read'
      - 'bad magic number'
      - 'premature end of'
      - 'page consists of zero bytes'
      - 'SQLITE_NOTADB'
      - 'malformed database schema'
      - 'CorruptIndexException'
      - 'MDB_CORRUPTED'
      - 'invalid freelist page'
      - 'failed to get all reachable pages'
      - 'could not access status of transaction'
      - 'missing chunk number {} for toast value'
      - 'Root element is missing'
      - 'hexadecimal value 0x00, is an invalid character'
      - '''0x00'' is an invalid start of a value'
      - 'Bad magic header'
      - 'File corrupted while reading record'
      - 'not_a_dets_file'
      - 'segments are not sequential'
      - 'Bad magic header in {name} log'
    replaces-data: true
    examples:
      no-match:
        - 'could not read block 7 in file "/data/main.db": No space left on device'
  - role: hint
    class: data-damaged
    match:
      - corrupt
      - checksum
      - crc mismatch
      - crc error
      - malformed database
      - is malformed
      - truncated
      - invalid page
      - bad magic
      - magic number
      - magic header
      - invalid header
      - unexpected end of data
      - damaged
      - inconsistent data
      - inconsistency
      - sanity check
      - marked as crashed
      - could not recover
      - failed to recover
      - recovery failed
      - cannot be recovered
      - integrity check
      - 'i/o error'
      - unreadable
      - segment header
      - is not a database
      - has length 0
      - bad block
      - unable to load shard
      - 'crc'
      - 'inconsistent'
      - ' torn '
      - 'is corrupt'
      - 'are corrupt'
      - 'corrupted'
      - 'corruption'
      - 'eofexception'
      - 'hash mismatch'
      - 'digest mismatch'
      - 'needs repair'
      - 'invalid database'
      - 'invaliddata'
    replaces-data: true
    examples:
      no-match:
        - 'cannot verify the checksum of /data/main.db: Permission denied'
