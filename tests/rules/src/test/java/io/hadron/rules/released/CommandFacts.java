package io.hadron.rules.released;

import io.hadron.bench.BenchMain;
import io.hadron.cli.HadronCli;
import io.hadron.cli.session.Env;
import io.hadron.cli.session.ExitCode;
import io.hadron.server.ServerMain;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Commands with their flags and arguments, and the exit codes. */
final class CommandFacts {
    private static final int MOST_ARGUMENTS = 4;

    private final Facts facts = new Facts();

    private CommandFacts() {}

    static Facts all() throws ReflectiveOperationException {
        CommandFacts commands = new CommandFacts();
        commands.add("hadron", root().getCommandSpec());
        commands.add("hadron server", made(ServerMain.class));
        commands.add("hadron bench", made(BenchMain.class));
        for (Field code : ExitCode.class.getFields()) {
            commands.facts.add("exit code/" + code.getName(), String.valueOf(code.get(null)));
        }
        return commands.facts;
    }

    private static CommandLine root() throws ReflectiveOperationException {
        Env nowhere =
                new Env(
                        new ByteArrayInputStream(new byte[0]),
                        OutputStream.nullOutputStream(),
                        new PrintStream(OutputStream.nullOutputStream()),
                        Map.of(),
                        Env.Terminals.NONE);
        Method maker = HadronCli.class.getDeclaredMethod("commandLine", Env.class);
        maker.setAccessible(true);
        return (CommandLine) maker.invoke(null, nowhere);
    }

    private static CommandSpec made(Class<?> main) throws ReflectiveOperationException {
        Constructor<?> maker = main.getDeclaredConstructor();
        maker.setAccessible(true);
        return new CommandLine(maker.newInstance()).getCommandSpec();
    }

    private void add(String path, CommandSpec command) {
        String name = "command/" + path;
        facts.add(name);
        List<String> needed =
                command.options().stream()
                        .filter(OptionSpec::required)
                        .map(OptionSpec::longestName)
                        .sorted()
                        .toList();
        facts.add(name + "/needs", needed.isEmpty() ? "no flag" : String.join(" ", needed));
        command.options().stream()
                .filter(option -> !option.inherited())
                .forEach(option -> add(name, option));
        addArguments(name, command.positionalParameters());
        // The names of a map of subcommands include the aliases.
        command.subcommands()
                .forEach((called, below) -> add(path + " " + called, below.getCommandSpec()));
    }

    private void add(String command, OptionSpec option) {
        for (String flag : option.names()) {
            String name = command + "/" + flag;
            String split = option.splitRegex().isEmpty() ? "" : ", split at " + option.splitRegex();
            facts.add(name, "takes " + option.arity() + split);
            // What shows a default in the help is what scripts count on.
            if (option.defaultValue() != null) {
                facts.add(name + "/default", option.defaultValue());
            }
            addWords(name, option);
        }
    }

    private void addWords(String name, ArgSpec argument) {
        Class<?> type = argument.auxiliaryTypes()[0];
        if (type.isEnum()) {
            for (Object word : type.getEnumConstants()) {
                // Picocli accepts both the name of a constant and its text.
                facts.add(name + "/" + ((Enum<?>) word).name());
                facts.add(name + "/" + word);
            }
        }
    }

    /** Each number of arguments that a command takes: more may be added, none may go. */
    private void addArguments(String command, List<PositionalParamSpec> arguments) {
        int least = 0;
        int most = 0;
        for (PositionalParamSpec argument : arguments) {
            least += argument.arity().min();
            boolean open = argument.index().isVariable() || argument.arity().isVariable();
            most = open ? Integer.MAX_VALUE : Math.max(most, argument.index().max() + 1);
            addWords(command + "/argument " + argument.index(), argument);
        }
        for (int count = least; count <= Math.min(most, MOST_ARGUMENTS); count++) {
            facts.add(command + "/with " + count + " arguments");
        }
    }
}
