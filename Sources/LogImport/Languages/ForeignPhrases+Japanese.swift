extension ForeignPhrases {
  /// What the system, the shell and PostgreSQL say in Japanese: each message in English, then as it is
  /// printed.
  static let japanese = #"""
    Permission denied|
    許可がありません|
    Operation not permitted|
    許可されていない操作です|
    No such file or directory|
    そのようなファイルやディレクトリはありません|
    Is a directory|
    ディレクトリです|
    Not a directory|
    ディレクトリではありません|
    File exists|
    ファイルが存在します|
    No space left on device|
    デバイスに空き領域がありません|
    Read-only file system|
    読み込み専用ファイルシステムです|
    Address already in use|
    アドレスは既に使用中です|
    Cannot assign requested address|
    要求アドレスに割り当てられません|
    Connection refused|
    接続を拒否されました|
    Connection reset by peer|
    接続が相手からリセットされました|
    Connection timed out|
    接続がタイムアウトしました|
    No route to host|
    ホストへの経路がありません|
    Network is unreachable|
    ネットワークに届きません|
    Cannot allocate memory|
    メモリを確保できません|
    Too many open files|
    ファイルを開きすぎです|
    Resource temporarily unavailable|
    リソースが一時的に利用できません|
    Input/output error|
    入力/出力エラーです|
    Device or resource busy|
    デバイスもしくはリソースがビジー状態です|
    Exec format error|
    実行形式エラー|
    Disk quota exceeded|
    ディスク使用量制限を超過しました|
    Structure needs cleaning|
    構造体を内容消去する必要があります|
    Name or service not known|
    名前またはサービスが不明です|
    Temporary failure in name resolution|
    名前解決に一時的に失敗しました|
    No address associated with hostname|
    ホスト名にアドレスが割り当てられていません|
    Invalid argument|
    無効な引数です|
    Directory not empty|
    ディレクトリは空ではありません|
    password authentication failed for user "{1}"|
    ユーザー"{1}"のパスワード認証に失敗しました|
    role "{1}" does not exist|
    ロール"{1}"は存在しません|
    database "{1}" does not exist|
    データベース"{1}"は存在しません|
    relation "{1}" does not exist|
    リレーション"{1}"は存在しません|
    no pg_hba.conf entry for host "{1}", user "{2}", database "{3}", {4}|
    pg_hba.conf にホスト"{1}"、ユーザー"{2}"、データベース"{3}, {4}用のエントリがありません|
    pg_hba.conf rejects connection for host "{1}", user "{2}", database "{3}", {4}|
    pg_hba.conf の設定でホスト "{1}"、ユーザー "{2}"、データベース "{3}", {4}の接続を拒否しました|
    database files are incompatible with server|
    データベースファイルがサーバーと互換性がありません|
    The data directory was initialized by PostgreSQL version {1}, which is not compatible with this version {2}.|
    データディレクトリはPostgreSQLバージョン{1}で初期化されましたが、これはバージョン{2}とは互換性がありません|
    data directory "{1}" has wrong ownership|
    データディレクトリ"{1}"の所有者情報が間違っています|
    data directory "{1}" has invalid permissions|
    データディレクトリ"{1}"の権限設定が不正です|
    could not bind IPv4 address "{1}": |
    IPv4アドレス"{1}"のbindに失敗しました: |
    could not bind IPv6 address "{1}": |
    IPv6アドレス"{1}"のbindに失敗しました: |
    could not create any TCP/IP sockets|
    TCP/IPソケットを作成できませんでした|
    could not open file "{1}": |
    ファイル"{1}"をオープンできませんでした: |
    could not create file "{1}": |
    ファイル"{1}"を作成できませんでした: |
    could not create directory "{1}": |
    ディレクトリ"{1}"を作成できませんでした: |
    could not access directory "{1}": |
    ディレクトリ"{1}"にアクセスできませんでした: |
    could not write to file "{1}": |
    ファイル"{1}"を書き出せませんでした: |
    could not extend file "{1}": |
    ファイル"{1}"を拡張できませんでした: |
    could not create lock file "{1}": |
    ロックファイル"{1}"を作成できませんでした: |
    lock file "{1}" already exists|
    ロックファイル"{1}"はすでに存在します|
    lock file "{1}" is empty|
    ロックファイル"{1}"が空です|
    could not resize shared memory segment "{1}" to {2} bytes: |
    共有メモリセグメント"{1}"の{2}バイトへのサイズ変更ができませんでした: |
    could not map anonymous shared memory: |
    匿名共有メモリをマップできませんでした: |
    could not fork new process for connection: |
    接続用の新しいプロセスをforkできませんでした: |
    could not load server certificate file "{1}": |
    サーバー証明書ファイル"{1}"をロードできませんでした: |
    private key file "{1}" has group or world access|
    秘密鍵ファイル"{1}"はグループまたは全員からアクセス可能です|
    could not locate a valid checkpoint record|
    有効なチェックポイントが見つかりませんでした|
    invalid primary checkpoint record|
    最初のチェックポイントレコードが不正です|
    invalid page in block {1} of relation {2}|
    リレーション{2}のブロック{1}に不正なページ|
    pre-existing shared memory block (key {1}, ID {2}) is still in use|
    既存の共有メモリブロック(キー{1}、ID {2})がまだ使用中です|
    configuration file "{1}" contains errors|
    設定ファイル"{1}"にはエラーがあります|
    unrecognized configuration parameter "{1}"|
    設定パラメータ"{1}"は不明です|
    invalid value for parameter "{1}": "{2}"|
    パラメータ"{1}"の値が不正です: "{2}"|
    sorry, too many clients already|
    現在クライアント数が多すぎます|
    remaining connection slots are reserved for non-replication superuser connections|
    残りの接続スロットはレプリケーションユーザーではないスーパーユーザー用に予約されています|
    too many connections for role "{1}"|
    ロール"{1}"からの接続が多すぎます|
    too many connections for database "{1}"|
    データベース"{1}"への接続が多すぎます|
    deadlock detected|
    デッドロックを検出しました|
    the database system is starting up|
    データベースシステムは起動処理中です|
    the database system is shutting down|
    データベースシステムはシャットダウンしています|
    the database system is in recovery mode|
    データベースシステムはリカバリモードです|
    the database system is not yet accepting connections|
    データベースシステムはまだ接続を受け付けていません|
    database system is ready to accept connections|
    データベースシステムの接続受け付け準備が整いました|
    database system is ready to accept read-only connections|
    データベースシステムはリードオンリー接続の受け付け準備ができました|
    database system was interrupted; last known up at {1}|
    データベースシステムは中断されました: {1} まで動作していたことは確認できます|
    database system was not properly shut down; automatic recovery in progress|
    データベースシステムは正しくシャットダウンされていません; 自動リカバリを実行中|
    database system is shut down|
    データベースシステムはシャットダウンしました|
    all server processes terminated; reinitializing|
    全てのサーバープロセスが終了しました: 再初期化しています|
    terminating connection due to administrator command|
    管理者コマンドにより接続を終了しています|
    terminating connection because of crash of another server process|
    他のサーバープロセスがクラッシュしたため接続を終了します|
    received fast shutdown request|
    高速シャットダウン要求を受け取りました|
    received smart shutdown request|
    スマートシャットダウン要求を受け取りました|
    listening on IPv4 address "{1}", port {2}|
    IPv4アドレス"{1}"、ポート{2}で待ち受けています|
    listening on IPv6 address "{1}", port {2}|
    IPv6アドレス"{1}"、ポート{2}で待ち受けています|
     (PID {1}) was terminated by signal {2}: |
     (PID {1})はシグナル{2}で終了しました: |
    archive command failed with exit code {1}|
    アーカイブコマンドがリターンコード {1}で失敗しました|
    directory "{1}" exists but is not empty|
    ディレクトリ"{1}"は存在しますが、空ではありません|
    could not change permissions of directory "{1}": |
    ディレクトリ"{1}"の権限を変更できませんでした: |
    could not translate host name "{1}" to address: |
    ホスト名"{1}"をアドレスに変換できませんでした: |
    : command not found|
    : コマンドが見つかりません|
    : cannot execute binary file|
    : バイナリファイルを実行できません|
    cannot create directory {1}|
    ディレクトリ {1} を作成できません|
    cannot create regular file {1}|
    通常ファイル {1} を作成できません|
    DETAIL:  |
    詳細:  |
    HINT:  |
    ヒント:  |
    STATEMENT:  |
    文:  |
    CONTEXT:  |
    文脈:  |
    error: |
    エラー: |
    warning: |
    警告: |
    detail: |
    詳細: |
    hint: |
    ヒント: |
    """#
}
