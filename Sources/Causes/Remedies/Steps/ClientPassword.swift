/// Shell text that users' own cause files may name; the shipped causes use edits instead.
enum ClientPassword {
  /// Writes `$word` into the one line of the compose file that sets the client's password.
  ///
  /// Other characters would need the quoting of sed, YAML, compose and URLs at once. The slashes
  /// are escaped so that redaction does not take the pattern for a URL with a password.
  static let texts = [
    "set-client-password": #"""
    case $word in ''|*[!A-Za-z0-9._-]*) echo "Nothing changed: copy the password by hand into line "{found.client-line} ;; *)
      sed -i.bak -e {found.client-line}"s|\(:\/\/[^:@/]*:\)[^@/]*@|\1$word@|" -e t -e '/:\/\//b' -e {found.client-line}"s|\({found.client-setting}[\"']*[:=] *[\"']*\)[^]\"' ,}]*|\1$word|" {compose-file}
    esac
    """#
  ]
}
