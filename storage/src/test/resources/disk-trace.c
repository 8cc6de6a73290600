/* Appends each change and each sync below the directory DISK_TRACE_ROOT to the file DISK_TRACE_FILE, in the order of their effects.
   DiskEvent reads the records. While the file DISK_TRACE_NO_DIRECT exists, O_DIRECT is refused, as on some file systems. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

enum { CREATE, MKDIR, LINK, RENAME, UNLINK, WRITE, DIRECT_WRITE, RESIZE, SYNC, WRITE_SYNCED };

#define MAX_FD 65536
#define REAL(name) ({ static void *next; if (!next) next = dlsym(RTLD_NEXT, #name); (__typeof__(&name))next; })

static pthread_mutex_t order = PTHREAD_MUTEX_INITIALIZER;
static ino_t inodes[MAX_FD];

/* The path relative to the root, or NULL. */
static const char *inside(const char *path) {
    const char *root = getenv("DISK_TRACE_ROOT");
    size_t n = strlen(root);
    if (strncmp(path, root, n) != 0) return NULL;
    return path[n] == '/' ? path + n + 1 : path[n] ? NULL : "";
}

/* Compares the inode, since the C library closes and opens descriptors without these wrappers. */
static int traced(int fd) {
    struct stat s;
    return fd >= 0 && fd < MAX_FD && inodes[fd] && fstat(fd, &s) == 0 && s.st_ino == inodes[fd]
        && (S_ISREG(s.st_mode) || S_ISDIR(s.st_mode));
}

static void record(int kind, ino_t inode, off_t at, const void *data, size_t size) {
    static int trace;
    if (!trace) trace = REAL(open)(getenv("DISK_TRACE_FILE"), O_WRONLY | O_APPEND);
    int64_t head[] = {kind, inode, at, size};
    struct iovec parts[] = {{head, sizeof head}, {(void *)data, size}};
    if (REAL(writev)(trace, parts, 2) != (ssize_t)(sizeof head + size)) abort();
}

static void begin(void) { pthread_mutex_lock(&order); }

static ssize_t end(ssize_t result) {
    pthread_mutex_unlock(&order);
    return result;
}

/* A sync takes time, in which other threads go on. */
static void dawdle(void) {
    if (random() % 4 == 0) usleep(random() % 500);
}

static int named(int result, int kind, const char *from, const char *to) {
    if (result >= 0 && (!from || inside(from)) && (!to || inside(to))) {
        struct stat s = {0};
        char names[8200];
        if (to) stat(to, &s);
        record(kind, s.st_ino, 0, names, sprintf(names, "%s\n%s", from ? inside(from) : "", to ? inside(to) : ""));
    }
    return result;
}

int open(const char *path, int flags, ...) {
    va_list more;
    va_start(more, flags);
    int mode = va_arg(more, int);
    va_end(more);
    if ((flags & O_DIRECT) && access(getenv("DISK_TRACE_NO_DIRECT"), F_OK) == 0) {
        errno = EINVAL;
        return -1;
    }
    if (!inside(path)) return REAL(open)(path, flags, mode);
    begin();
    int existed = access(path, F_OK) == 0;
    int fd = REAL(open)(path, flags, mode);
    if (fd >= 0) {
        struct stat s;
        if (fd >= MAX_FD || fstat(fd, &s) != 0) abort();
        inodes[fd] = s.st_ino;
        if (!existed) named(fd, CREATE, NULL, path);
        else if (flags & O_TRUNC) record(RESIZE, s.st_ino, 0, NULL, 0);
    }
    return end(fd);
}

int mkdir(const char *path, mode_t mode) { begin(); return end(named(REAL(mkdir)(path, mode), MKDIR, NULL, path)); }
int link(const char *from, const char *to) { begin(); return end(named(REAL(link)(from, to), LINK, NULL, to)); }
int rename(const char *from, const char *to) { begin(); return end(named(REAL(rename)(from, to), RENAME, from, to)); }
int unlink(const char *path) { begin(); return end(named(REAL(unlink)(path), UNLINK, path, NULL)); }
int rmdir(const char *path) { begin(); return end(named(REAL(rmdir)(path), UNLINK, path, NULL)); }
int remove(const char *path) { begin(); return end(named(REAL(remove)(path), UNLINK, path, NULL)); }

/* Writes at the position of the descriptor if at is negative. */
static ssize_t put(int fd, const void *data, size_t size, off_t at) {
    int flags = fcntl(fd, F_GETFL);
    if (flags & O_DSYNC) dawdle();
    begin();
    ssize_t n = at < 0 ? REAL(write)(fd, data, size) : REAL(pwrite)(fd, data, size, at);
    if (n > 0) {
        record(flags & O_DIRECT ? DIRECT_WRITE : WRITE, inodes[fd], at < 0 ? lseek(fd, 0, SEEK_CUR) - n : at, data, n);
        if (flags & O_DSYNC) record(WRITE_SYNCED, inodes[fd], 0, NULL, 0);
    }
    return end(n);
}

ssize_t write(int fd, const void *data, size_t size) {
    return traced(fd) ? put(fd, data, size, -1) : REAL(write)(fd, data, size);
}

ssize_t pwrite(int fd, const void *data, size_t size, off_t at) {
    return traced(fd) ? put(fd, data, size, at) : REAL(pwrite)(fd, data, size, at);
}

ssize_t writev(int fd, const struct iovec *parts, int count) {
    if (!traced(fd)) return REAL(writev)(fd, parts, count);
    size_t size = 0;
    for (int i = 0; i < count; i++) size += parts[i].iov_len;
    char *all = valloc(size), *next = all;
    for (int i = 0; i < count; i++) next = mempcpy(next, parts[i].iov_base, parts[i].iov_len);
    ssize_t n = put(fd, all, size, -1);
    free(all);
    return n;
}

/* Copies inside the kernel would leave no record. The JDK falls back to read and write. */
ssize_t copy_file_range(int from, off64_t *from_at, int to, off64_t *to_at, size_t size, unsigned flags) {
    errno = ENOSYS;
    return -1;
}

ssize_t sendfile64(int to, int from, off64_t *at, size_t size) {
    errno = EINVAL;
    return -1;
}

static int resized(int result, int fd) {
    struct stat s;
    if (result == 0 && traced(fd) && fstat(fd, &s) == 0) record(RESIZE, s.st_ino, s.st_size, NULL, 0);
    return result;
}

int ftruncate(int fd, off_t size) { begin(); return end(resized(REAL(ftruncate)(fd, size), fd)); }

int fallocate(int fd, int mode, off_t at, off_t size) {
    if (mode == FALLOC_FL_KEEP_SIZE) return 0; /* invisible, and slow in memory */
    begin();
    return end(resized(REAL(fallocate)(fd, mode, at, size), fd));
}

/* Only the record matters: no file of this process has to outlive it. */
int fsync(int fd) {
    if (!traced(fd)) return 0;
    dawdle();
    begin();
    record(SYNC, inodes[fd], 0, NULL, 0);
    end(0);
    dawdle();
    return 0;
}

int fdatasync(int) __attribute__((alias("fsync")));
int open64(const char *, int, ...) __attribute__((alias("open")));
int ftruncate64(int, off64_t) __attribute__((alias("ftruncate")));
ssize_t pwrite64(int, const void *, size_t, off64_t) __attribute__((alias("pwrite")));
