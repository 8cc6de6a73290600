/** Removes the native libraries of other platforms from the given jars. */
void main(String[] jars) throws IOException {
    String processor =
            switch (System.getProperty("os.arch")) {
                case "amd64" -> "x86_64|amd64|linux64";
                case "aarch64" -> "aarch_?64";
                default -> ".";
            };
    Pattern library = Pattern.compile(".*\\.(so|dll|dylib|jnilib)");
    Pattern own = Pattern.compile("(?i)(?!.*(musl|bsd|sunos|android)).*(" + processor + ").*\\.so");
    for (String jar : jars) {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of(jar));
                Stream<Path> entries = Files.walk(zip.getPath("/"))) {
            for (Path entry : entries.toList()) {
                String name = entry.toString();
                if (library.matcher(name).matches() && !own.matcher(name).matches()) {
                    Files.delete(entry);
                }
            }
        }
    }
}
