/**
 * Gives the classes of a jar the format of Java 7, with stack maps. Picocli is compiled for Java 5,
 * and a start cache holds neither such classes nor the classes that extend them.
 */
void main(String[] arguments) throws IOException {
    Path jar = Path.of(arguments[0]);
    try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()});
            FileSystem zip = FileSystems.newFileSystem(jar);
            Stream<Path> entries = Files.walk(zip.getPath("/"))) {
        ClassFile format =
                ClassFile.of(
                        ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                        ClassFile.ConstantPoolSharingOption.NEW_POOL,
                        ClassFile.ClassHierarchyResolverOption.of(
                                ClassHierarchyResolver.ofResourceParsing(loader).cached()));
        ClassTransform newer =
                ClassTransform.endHandler(made -> made.withVersion(ClassFile.JAVA_7_VERSION, 0));
        for (Path entry : entries.filter(path -> path.toString().endsWith(".class")).toList()) {
            ClassModel old = format.parse(entry);
            if (old.majorVersion() < ClassFile.JAVA_6_VERSION) {
                byte[] bytes = format.transformClass(old, newer);
                List<VerifyError> errors = format.verify(bytes);
                if (!errors.isEmpty()) {
                    throw errors.getFirst();
                }
                Files.write(entry, bytes);
            }
        }
    }
}
