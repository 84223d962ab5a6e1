<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="logtriage" tests="1" failures="0" skipped="0" errors="0">
<testsuite name="healthy" tests="1" failures="0" skipped="0" errors="0">
<testcase classname="verdict" name="healthy"/>
<system-out>Nothing is broken: three nodes, one leader, all shards ready.</system-out>
</testsuite>
</testsuites>
