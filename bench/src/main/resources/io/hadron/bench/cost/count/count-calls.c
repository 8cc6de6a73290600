/*
 * Counts the syncs, the sleeps inside them, and the copied bytes of each thread. Loaded with LD_PRELOAD, and read by
 * LibraryCalls.java. The sparse file COUNT_CALLS_FILE has one slot for each thread id.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>

/* The headers of reads and writes stay out: their types differ between C libraries. */
long syscall(long number, ...);

enum { THREAD_IDS = 1 << 22, FILES = 1 << 20, SMALLEST_MEMCPY = 1024, ZERO_PROBE = 1024 };

/* own_calls are the system calls of this library, which the reader subtracts. */
struct slot { int64_t syncs, kernel_bytes, memcpy_bytes, sync_sleeps, own_calls; };

/* Thread id 0 does not exist. Its place is the header. */
static union { struct slot slot; struct { int64_t loaded, ignored_file; } header; } *table;

__attribute__((constructor)) static void map_table(void) {
    const char *name = getenv("COUNT_CALLS_FILE");
    int file = name ? open(name, O_RDWR | O_CLOEXEC) : -1;
    void *mapped = mmap(NULL, THREAD_IDS * sizeof *table, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (mapped != MAP_FAILED) {
        madvise(mapped, THREAD_IDS * sizeof *table, MADV_RANDOM);
        table = mapped;
        table->header.loaded = 1;
    }
}

static struct slot *own_slot(void) {
    static __thread long id __attribute__((tls_model("initial-exec")));
    if (!id) id = syscall(SYS_gettid);
    return &table[id].slot;
}

/* The store extends its log with zeros in rare, large steps. Payloads are random. */
static int is_zeros(const char *bytes, ssize_t size) {
    static const char zeros[ZERO_PROBE];
    return size >= ZERO_PROBE && memcmp(bytes, zeros, ZERO_PROBE) == 0;
}

static long sleeps(void) {
    struct rusage usage;
    getrusage(RUSAGE_THREAD, &usage);
    own_slot()->own_calls++;
    return usage.ru_nvcsw;
}

static void count_sync(int file, long sleeps_before) {
    own_slot()->sync_sleeps += sleeps() - sleeps_before;
    own_slot()->syncs += file != table->header.ignored_file;
}

/* Whether each write to a descriptor is a sync. */
static char writes_sync[FILES];

static int is_file(int file) { return file >= 0 && file < FILES; }

#define REAL(type, name, parameters) \
    static type (*real) parameters;  \
    if (!real) real = dlsym(RTLD_NEXT, #name)

#define OPEN(name, parameters, arguments)                                  \
    int name parameters {                                                  \
        REAL(int, name, parameters);                                       \
        va_list more;                                                      \
        va_start(more, flags);                                             \
        int mode = va_arg(more, int);                                      \
        va_end(more);                                                      \
        int file = real arguments;                                         \
        if (is_file(file)) writes_sync[file] = (flags & O_DSYNC) != 0;     \
        return file;                                                       \
    }

OPEN(open, (const char *path, int flags, ...), (path, flags, mode))
OPEN(open64, (const char *path, int flags, ...), (path, flags, mode))
OPEN(openat, (int dir, const char *path, int flags, ...), (dir, path, flags, mode))
OPEN(openat64, (int dir, const char *path, int flags, ...), (dir, path, flags, mode))

int close(int file) {
    REAL(int, close, (int));
    if (is_file(file)) writes_sync[file] = 0;
    return real(file);
}

#define WRAP(type, name, parameters, arguments, is_sync, is_copy)               \
    type name parameters {                                                      \
        REAL(type, name, parameters);                                           \
        long before = table && (is_sync) ? sleeps() : -1;                       \
        type result = real arguments;                                           \
        if (before >= 0) count_sync(f, before);                                 \
        if (table && result > 0 && (is_copy)) own_slot()->kernel_bytes += result; \
        return result;                                                          \
    }
#define SYNC(name) WRAP(int, name, (int f), (f), 1, 0)
#define COPY(name, parameters, arguments) WRAP(ssize_t, name, parameters, arguments, 0, 1)
#define WRITE(name, parameters, arguments, is_copy) \
    WRAP(ssize_t, name, parameters, arguments, is_file(f) && writes_sync[f], is_copy)

SYNC(fsync)
SYNC(fdatasync)
WRITE(write, (int f, void *b, size_t n), (f, b, n), !is_zeros(b, result))
WRITE(pwrite, (int f, void *b, size_t n, int64_t at), (f, b, n, at), !is_zeros(b, result))
WRITE(pwrite64, (int f, void *b, size_t n, int64_t at), (f, b, n, at), !is_zeros(b, result))
WRITE(writev, (int f, void *v, int n), (f, v, n), 1)
WRITE(pwritev, (int f, void *v, int n, int64_t at), (f, v, n, at), 1)
COPY(read, (int f, void *b, size_t n), (f, b, n))
COPY(readv, (int f, void *v, int n), (f, v, n))
COPY(pread, (int f, void *b, size_t n, int64_t at), (f, b, n, at))
COPY(pread64, (int f, void *b, size_t n, int64_t at), (f, b, n, at))
COPY(recv, (int f, void *b, size_t n, int flags), (f, b, n, flags))
COPY(send, (int f, void *b, size_t n, int flags), (f, b, n, flags))
COPY(recvmsg, (int f, void *message, int flags), (f, message, flags))
COPY(sendmsg, (int f, void *message, int flags), (f, message, flags))

/* dlsym may itself call memcpy, so memmove does the work. */
void *memcpy(void *to, const void *from, size_t size) {
    if (size >= SMALLEST_MEMCPY && table) own_slot()->memcpy_bytes += size;
    return memmove(to, from, size);
}
