package io.hadron.worker.load;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * Deregisters the JDBC drivers of a jar, which would else keep its classes in memory. Each {@link
 * PluginLoader} defines its own copy of this class, since only a driver's own class loader may
 * deregister it.
 */
public final class JarDrivers implements AutoCloseable {
    @Override
    public void close() throws SQLException {
        for (Driver driver : DriverManager.drivers().toList()) {
            if (JarDrivers.class.getClassLoader().equals(driver.getClass().getClassLoader())) {
                DriverManager.deregisterDriver(driver);
            }
        }
    }
}
