extension ForeignPhrases {
  /// What the system, the shell and PostgreSQL say in German: each message in English, then as it is
  /// printed.
  static let german = #"""
    Permission denied|
    Keine Berechtigung|
    Operation not permitted|
    Die Operation ist nicht erlaubt|
    No such file or directory|
    Datei oder Verzeichnis nicht gefunden|
    Is a directory|
    Ist ein Verzeichnis|
    Not a directory|
    Ist kein Verzeichnis|
    File exists|
    Die Datei existiert bereits|
    No space left on device|
    Auf dem Gerät ist kein Speicherplatz mehr verfügbar|
    Read-only file system|
    Das Dateisystem ist nur lesbar|
    Address already in use|
    Die Adresse wird bereits verwendet|
    Cannot assign requested address|
    Die angeforderte Adresse kann nicht zugewiesen werden|
    Connection refused|
    Verbindungsaufbau abgelehnt|
    Connection reset by peer|
    Die Verbindung wurde vom Kommunikationspartner zurückgesetzt|
    Connection timed out|
    Die Wartezeit für die Verbindung ist abgelaufen|
    No route to host|
    Keine Route zum Zielrechner|
    Network is unreachable|
    Das Netzwerk ist nicht erreichbar|
    Broken pipe|
    Datenübergabe unterbrochen (broken pipe)|
    Cannot allocate memory|
    Nicht genügend Hauptspeicher verfügbar|
    Too many open files|
    Zu viele offene Dateien|
    Resource temporarily unavailable|
    Die Ressource ist zur Zeit nicht verfügbar|
    Input/output error|
    Eingabe-/Ausgabefehler|
    Device or resource busy|
    Das Gerät oder die Ressource ist belegt|
    Exec format error|
    Fehler im Format der Programmdatei|
    Disk quota exceeded|
    Der zugewiesene Plattenplatz (Quota) ist überschritten|
    Structure needs cleaning|
    Die Struktur muss bereinigt werden|
    Name or service not known|
    Der Name oder der Dienst ist nicht bekannt|
    Temporary failure in name resolution|
    Temporärer Fehler bei der Namensauflösung|
    No address associated with hostname|
    Zu diesem Hostnamen gehört keine Adresse|
    Segmentation fault|
    Speicherzugriffsfehler|
    Illegal instruction|
    Ungültiger Maschinenbefehl|
    Invalid argument|
    Das Argument ist ungültig|
    Directory not empty|
    Das Verzeichnis ist nicht leer|
    ERROR:  |
    FEHLER:  |
    PANIC:  |
    PANIK:  |
    WARNING:  |
    WARNUNG:  |
    password authentication failed for user "{1}"|
    Passwort-Authentifizierung für Benutzer »{1}« fehlgeschlagen|
    role "{1}" does not exist|
    Rolle »{1}« existiert nicht|
    database "{1}" does not exist|
    Datenbank »{1}« existiert nicht|
    relation "{1}" does not exist|
    Relation »{1}« existiert nicht|
    no pg_hba.conf entry for host "{1}", user "{2}", database "{3}", |
    kein pg_hba.conf-Eintrag für Host »{1}«, Benutzer »{2}«, Datenbank »{3}«, |
    pg_hba.conf rejects connection for host "{1}", user "{2}", database "{3}", |
    pg_hba.conf lehnt Verbindung ab für Host »{1}«, Benutzer »{2}«, Datenbank »{3}«, |
    database files are incompatible with server|
    Datenbankdateien sind inkompatibel mit Server|
    The data directory was initialized by PostgreSQL version {1}, which is not compatible with this version {2}.|
    Das Datenverzeichnis wurde von PostgreSQL Version {1} initialisiert, welche nicht mit dieser Version {2} kompatibel ist.|
    data directory "{1}" has wrong ownership|
    Datenverzeichnis »{1}« hat falschen Eigentümer|
    data directory "{1}" has invalid permissions|
    Datenverzeichnis »{1}« hat ungültige Zugriffsrechte|
    could not bind IPv4 address "{1}": |
    konnte IPv4-Adresse »{1}« nicht binden: |
    could not bind IPv6 address "{1}": |
    konnte IPv6-Adresse »{1}« nicht binden: |
    could not create any TCP/IP sockets|
    konnte keine TCP/IP-Sockets erstellen|
    could not open file "{1}": |
    konnte Datei »{1}« nicht öffnen: |
    could not create file "{1}": |
    konnte Datei »{1}« nicht erstellen: |
    could not create directory "{1}": |
    konnte Verzeichnis »{1}« nicht erzeugen: |
    could not access directory "{1}": |
    konnte nicht auf Verzeichnis »{1}« zugreifen: |
    could not write to file "{1}": |
    konnte nicht in Datei »{1}« schreiben: |
    could not extend file "{1}": |
    konnte Datei »{1}« nicht erweitern: |
    could not create lock file "{1}": |
    konnte Sperrdatei »{1}« nicht erstellen: |
    lock file "{1}" already exists|
    Sperrdatei »{1}« existiert bereits|
    lock file "{1}" is empty|
    Sperrdatei »{1}« ist leer|
    could not resize shared memory segment "{1}" to {2} bytes: |
    konnte Größe des Shared-Memory-Segments »{1}« nicht auf {2} Bytes ändern: |
    could not map anonymous shared memory: |
    konnte anonymes Shared Memory nicht mappen: |
    could not fork new process for connection: |
    konnte neuen Prozess für Verbindung nicht starten (fork-Fehler): |
    could not load server certificate file "{1}": |
    konnte Serverzertifikatsdatei »{1}« nicht laden: |
    private key file "{1}" has group or world access|
    private Schlüsseldatei »{1}« erlaubt Zugriff von Gruppe oder Welt|
    could not locate a valid checkpoint record|
    konnte keinen gültigen Checkpoint-Datensatz finden|
    invalid primary checkpoint record|
    ungültiger primärer Checkpoint-Datensatz|
    invalid page in block {1} of relation |
    ungültige Seite in Block {1} von Relation |
    pre-existing shared memory block (key {1}, ID {2}) is still in use|
    bereits bestehender Shared-Memory-Block (Schlüssel {1}, ID {2}) wird noch benutzt|
    configuration file "{1}" contains errors|
    Konfigurationsdatei »{1}« enthält Fehler|
    unrecognized configuration parameter "{1}"|
    unbekannter Konfigurationsparameter »{1}«|
    invalid value for parameter "{1}": "{2}"|
    ungültiger Wert für Parameter »{1}«: »{2}«|
    sorry, too many clients already|
    tut mir leid, schon zu viele Verbindungen|
    remaining connection slots are reserved for non-replication superuser connections|
    die verbleibenden Verbindungen sind für Superuser auf Nicht-Replikationsverbindungen reserviert|
    too many connections for role "{1}"|
    zu viele Verbindungen von Rolle »{1}«|
    too many connections for database "{1}"|
    zu viele Verbindungen für Datenbank »{1}«|
    deadlock detected|
    Verklemmung (Deadlock) entdeckt|
    the database system is starting up|
    das Datenbanksystem startet|
    the database system is shutting down|
    das Datenbanksystem fährt herunter|
    the database system is in recovery mode|
    das Datenbanksystem ist im Wiederherstellungsmodus|
    the database system is not yet accepting connections|
    das Datenbanksystem nimmt noch keine Verbindungen an|
    database system is ready to accept connections|
    Datenbanksystem ist bereit, um Verbindungen anzunehmen|
    database system is ready to accept read-only connections|
    Datenbanksystem ist bereit, um lesende Verbindungen anzunehmen|
    database system was interrupted; last known up at |
    Datenbanksystem wurde unterbrochen; letzte bekannte Aktion am |
    database system was not properly shut down; automatic recovery in progress|
    Datenbanksystem wurde nicht richtig heruntergefahren; automatische Wiederherstellung läuft|
    database system is shut down|
    Datenbanksystem ist heruntergefahren|
    all server processes terminated; reinitializing|
    alle Serverprozesse beendet; initialisiere neu|
    terminating connection due to administrator command|
    Verbindung wird abgebrochen aufgrund von Anweisung des Administrators|
    terminating connection because of crash of another server process|
    Verbindung wird abgebrochen wegen Absturz eines anderen Serverprozesses|
    received fast shutdown request|
    schnelles Herunterfahren verlangt|
    received smart shutdown request|
    intelligentes Herunterfahren verlangt|
    listening on IPv4 address "{1}", port |
    erwarte Verbindungen auf IPv4-Adresse »{1}«, Port |
    listening on IPv6 address "{1}", port |
    erwarte Verbindungen auf IPv6-Adresse »{1}«, Port |
     (PID {1}) was terminated by signal {2}: |
     (PID {1}) wurde von Signal {2} beendet: |
    archive command failed with exit code |
    Archivbefehl ist fehlgeschlagen mit Statuscode |
    directory "{1}" exists but is not empty|
    Verzeichnis »{1}« existiert aber ist nicht leer|
    could not change permissions of directory "{1}": |
    konnte Rechte des Verzeichnisses »{1}« nicht ändern: |
    could not translate host name "{1}" to address: |
    konnte Hostnamen »{1}« nicht in Adresse übersetzen: |
    : command not found|
    : Kommando nicht gefunden.|
    : cannot execute binary file|
    : Kann die Datei nicht ausführen.|
    cannot create directory {1}|
    das Verzeichnis {1} kann nicht angelegt werden|
    cannot create regular file {1}|
    reguläre Datei {1} kann nicht angelegt werden|
    changing ownership of {1}|
    der Eigentümer von {1} wird geändert|
    HINT:  |
    TIPP:  |
    STATEMENT:  |
    ANWEISUNG:  |
    CONTEXT:  |
    ZUSAMMENHANG:  |
    error: |
    Fehler: |
    warning: |
    Warnung: |
    detail: |
    Detail: |
    hint: |
    Tipp: |
    """#
}
