package io.quorate.storage.chronicle;

import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/** A provider of SLF4J that prints warnings and errors. */
public final class PrintedWarnings extends NOP_FallbackServiceProvider {
    @Override
    public ILoggerFactory getLoggerFactory() {
        return name -> (Logger) Proxy.newProxyInstance(Logger.class.getClassLoader(),
                new Class<?>[] {Logger.class}, (logger, method, arguments) -> {
                    final String called = method.getName();
                    if (called.equals("warn") || called.equals("error")) {
                        System.out.println(name + ": " + Arrays.toString(arguments));
                    }
                    return called.startsWith("is") ? called.matches("is(Warn|Error).*") : null;
                });
    }
}
