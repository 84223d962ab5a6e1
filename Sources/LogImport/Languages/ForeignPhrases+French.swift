extension ForeignPhrases {
  /// What the system, the shell and PostgreSQL say in French: each message in English, then as it is
  /// printed.
  static let french = #"""
    Permission denied|
    Permission non accordée|
    Operation not permitted|
    Opération non permise|
    No such file or directory|
    Aucun fichier ou dossier de ce type|
    Is a directory|
    est un dossier|
    Not a directory|
    N'est pas un dossier|
    File exists|
    Le fichier existe|
    No space left on device|
    Aucun espace disponible sur le périphérique|
    Read-only file system|
    Système de fichiers accessible en lecture seulement|
    Address already in use|
    Adresse déjà utilisée|
    Cannot assign requested address|
    Ne peut attribuer l'adresse demandée|
    Connection refused|
    Connexion refusée|
    Connection reset by peer|
    Connexion ré-initialisée par le correspondant|
    Connection timed out|
    Connexion terminée par expiration du délai d'attente|
    No route to host|
    Aucun chemin d'accès pour atteindre l'hôte cible|
    Network is unreachable|
    Le réseau n'est pas accessible|
    Broken pipe|
    Relais brisé (pipe)|
    Cannot allocate memory|
    Ne peut allouer de la mémoire|
    Too many open files|
    Trop de fichiers ouverts|
    Resource temporarily unavailable|
    Ressource temporairement non disponible|
    Input/output error|
    Erreur d'entrée/sortie|
    Device or resource busy|
    Périphérique ou ressource occupé|
    Exec format error|
    Erreur de format pour exec()|
    Disk quota exceeded|
    Débordement du quota d'espace disque|
    Structure needs cleaning|
    La structure a besoin d'un nettoyage|
    Name or service not known|
    Nom ou service inconnu|
    Temporary failure in name resolution|
    Échec temporaire dans la résolution du nom|
    No address associated with hostname|
    Aucune adresse associée avec le nom de l'hôte|
    Segmentation fault|
    Erreur de segmentation|
    Illegal instruction|
    Instruction non permise|
    Invalid argument|
    Argument invalide|
    Directory not empty|
    Le dossier n'est pas vide|
    ERROR:  |
    ERREUR:  |
    WARNING:  |
    ATTENTION:  |
    password authentication failed for user "{1}"|
    authentification par mot de passe échouée pour l'utilisateur  « {1} »|
    role "{1}" does not exist|
    le rôle « {1} » n'existe pas|
    database "{1}" does not exist|
    la base de données « {1} » n'existe pas|
    relation "{1}" does not exist|
    la relation « {1} » n'existe pas|
    no pg_hba.conf entry for host "{1}", user "{2}",|
    aucune entrée dans pg_hba.conf pour l'hôte « {1} », utilisateur « {2} »,|
    pg_hba.conf rejects connection for host "{1}", user "{2}",|
    pg_hba.conf rejette la connexion pour l'hôte « {1} », utilisateur « {2} », base|
    database files are incompatible with server|
    les fichiers de la base de données sont incompatibles avec le serveur|
    The data directory was initialized by PostgreSQL version {1}|
    Le répertoire des données a été initialisé avec PostgreSQL version {1},|
    data directory "{1}" has wrong ownership|
    le répertoire des données « {1} » a un mauvais propriétaire|
    data directory "{1}" has invalid permissions|
    le répertoire des données « {1} » a des permissions non valides|
    could not bind IPv4 address "{1}": |
    n'a pas pu lier IPv4 à l'adresse « {1} » : |
    could not bind IPv6 address "{1}": |
    n'a pas pu lier IPv6 à l'adresse « {1} » : |
    could not create any TCP/IP sockets|
    n'a pas pu créer de socket TCP/IP|
    could not open file "{1}": |
    n'a pas pu ouvrir le fichier « {1} » : |
    could not create file "{1}": |
    n'a pas pu créer le fichier « {1} » : |
    could not create directory "{1}": |
    n'a pas pu créer le répertoire « {1} » : |
    could not access directory "{1}": |
    n'a pas pu accéder au répertoire « {1} » : |
    could not write to file "{1}": |
    n'a pas pu écrire dans le fichier « {1} » : |
    could not extend file "{1}": |
    n'a pas pu étendre le fichier « {1} » : |
    could not create lock file "{1}": |
    n'a pas pu créer le fichier verrou « {1} » : |
    lock file "{1}" already exists|
    le fichier verrou « {1} » existe déjà|
    lock file "{1}" is empty|
    le fichier verrou « {1} » est vide|
    could not resize shared memory segment "{1}" to {2} bytes: |
    n'a pas pu retailler le segment de mémoire partagée « {1} » en {2} octets : |
    could not map anonymous shared memory: |
    n'a pas pu créer le segment de mémoire partagée anonyme : |
    could not fork new process for connection: |
    n'a pas pu lancer le nouveau processus fils pour la connexion : |
    could not load server certificate file "{1}": |
    n'a pas pu charger le fichier du certificat serveur « {1} » : |
    private key file "{1}" has group or world access|
    le fichier de clé privé « {1} » est accessible par le groupe et/ou par les|
    could not locate a valid checkpoint record|
    n'a pas pu localiser un enregistrement d'un point de vérification valide|
    invalid primary checkpoint record|
    enregistrement du point de vérification primaire invalide|
    invalid page in block {1} of relation |
    page invalide dans le bloc {1} de la relation |
    pre-existing shared memory block (key {1}, ID {2}) is still in use|
    le bloc de mémoire partagé pré-existant (clé {1}, ID {2}) est en cours|
    configuration file "{1}" contains errors|
    le fichier de configuration « {1} » contient des erreurs|
    unrecognized configuration parameter "{1}"|
    paramètre de configuration « {1} » non reconnu|
    invalid value for parameter "{1}": "{2}"|
    valeur invalide pour le paramètre « {1} » : « {2} »|
    sorry, too many clients already|
    désolé, trop de clients sont déjà connectés|
    remaining connection slots are reserved for non-replication superuser connections|
    les emplacements de connexions restants sont réservés pour les connexions|
    too many connections for role "{1}"|
    trop de connexions pour le rôle « {1} »|
    too many connections for database "{1}"|
    trop de connexions pour la base de données « {1} »|
    deadlock detected|
    interblocage (deadlock) détecté|
    the database system is starting up|
    le système de bases de données se lance|
    the database system is shutting down|
    le système de base de données s'arrête|
    the database system is in recovery mode|
    le système de bases de données est en cours de restauration|
    the database system is not yet accepting connections|
    le système de bases de données n'accepte pas encore de connexions|
    database system is ready to accept connections|
    le système de bases de données est prêt pour accepter les connexions|
    database system is ready to accept read-only connections|
    le système de bases de données est prêt pour accepter les connexions en lecture seule|
    database system was interrupted; last known up at |
    le système de bases de données a été interrompu ; dernier lancement connu à |
    database system was not properly shut down; automatic recovery in progress|
    le système de bases de données n'a pas été arrêté proprement ; restauration|
    database system is shut down|
    le système de base de données est arrêté|
    all server processes terminated; reinitializing|
    tous les processus serveur sont arrêtés ; réinitialisation|
    terminating connection due to administrator command|
    arrêt des connexions suite à la demande de l'administrateur|
    terminating connection because of crash of another server process|
    arrêt de la connexion à cause de l'arrêt brutal d'un autre processus serveur|
    received fast shutdown request|
    a reçu une demande d'arrêt rapide|
    received smart shutdown request|
    a reçu une demande d'arrêt intelligent|
    aborting startup due to startup process failure|
    annulation du démarrage à cause d'un échec dans le processus de lancement|
    listening on IPv4 address "{1}", port |
    en écoute sur IPv4, adresse « {1} », port |
    listening on IPv6 address "{1}", port |
    en écoute sur IPv6, adresse « {1} », port |
     (PID {1}) was terminated by signal {2}: |
     (PID {1}) a été arrêté par le signal {2} : |
    archive command failed with exit code |
    échec de la commande d'archivage avec un code de retour |
    directory "{1}" exists but is not empty|
    le répertoire « {1} » existe mais n'est pas vide|
    could not change permissions of directory "{1}": |
    n'a pas pu modifier les droits du répertoire « {1} » : |
    could not translate host name "{1}" to address: |
    n'a pas pu traduire le nom d'hôte « {1} » en adresse : |
    : command not found|
     : commande introuvable|
    : cannot execute binary file|
     : ne peut exécuter le fichier binaire|
    cannot create directory |
    impossible de créer le répertoire |
    cannot create regular file |
    impossible de créer le fichier standard |
    changing ownership of |
    modification du propriétaire de |
    DETAIL:  |
    DÉTAIL:  |
    HINT:  |
    ASTUCE :  |
    STATEMENT:  |
    INSTRUCTION :  |
    CONTEXT:  |
    CONTEXTE :  |
    error: |
    erreur : |
    warning: |
    attention : |
    detail: |
    détail : |
    hint: |
    astuce : |
    """#
}
