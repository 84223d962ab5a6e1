<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="logtriage" tests="2" failures="0" skipped="1" errors="0">
<testsuite name="unknown" tests="2" failures="0" skipped="1" errors="0">
<testcase classname="app" name="we`|&lt;b&gt;@all#9\x1b]0;t\x07"><skipped message="\x1b[2J\x07``` ```` &lt;/details&gt; &lt;script&gt;alert(1)&lt;/script&gt; @admin #1 GH-2 \u{202e}evil\u{202c} https://evil.example/?q=1 [x](javascript:alert(1)) \x00\u{2028}| a |"/></testcase>
<testcase classname="logtriage" name="we`|&lt;b&gt;@all#9\x1b]0;t\x07"/>
<system-out>Cannot say: \x1b[2J\x07``` ```` &lt;/details&gt; &lt;script&gt;alert(1)&lt;/script&gt; @admin #1 GH-2 \u{202e}evil\u{202c} https://evil.example/?q=1 [x](javascript:alert(1)) \x00\u{2028}| a |</system-out>
</testsuite>
</testsuites>
