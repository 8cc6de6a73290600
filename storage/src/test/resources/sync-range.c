/* sync-range FILE OFFSET LENGTH writes a part of a file to the disk, and nothing else. Java has no call for that. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdlib.h>

int main(int count, char **words) {
    if (count != 4) {
        return 2;
    }
    int file = open(words[1], O_RDWR);
    int how = SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER;
    return file < 0 || sync_file_range(file, atoll(words[2]), atoll(words[3]), how) != 0;
}
