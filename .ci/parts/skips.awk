# Fails if a log has a skip that the list does not allow: awk -v conditions="NAME..." -f skips.awk LIST LOG...

FILENAME == ARGV[1] {
    sub(/\r$/, "")
    if (NF > 1 && index(" always " conditions " ", " " $1 " ")) { sub(/^[^ \t]+[ \t]+/, ""); allowed[$0] }
    next
}
sub(/^SKIPPED /, "") {
    listed = 0
    for (pattern in allowed) if ($0 ~ pattern) listed = 1
    print (listed ? "Listed skip: " : "This skip is not listed in .ci/skips: ") $0
    if (!listed) failed = 1
}
END { exit failed }
