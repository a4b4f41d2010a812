package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.ConfigOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.OptionsUtil;
import org.rocksdb.RocksDBException;
import org.rumbench.reference.system.OwnFiles;

/// Has RocksDB read an [OptionsText]. Its refusal is an [IllegalArgumentException].
final class OptionsLoader {
  private OptionsLoader() {}

  /// The options share their table factory and caches with nothing that is left to free.
  ///
  /// @param change replaces the table options, of which only those survive that the Java binding knows; null keeps all
  static Options load(OptionsText text, @Nullable UnaryOperator<BlockBasedTableConfig> change) {
    return OwnFiles.temporarily(files -> {
      List<ColumnFamilyDescriptor> families = new ArrayList<>();
      try (ConfigOptions reading = new ConfigOptions(); DBOptions database = new DBOptions()) {
        OptionsUtil.loadOptionsFromFile(reading, text.writeTo(files), database, families);
        ColumnFamilyOptions family = families.getFirst().getOptions();
        if (change != null) {
          family.setTableFormatConfig(change.apply((BlockBasedTableConfig) family.tableFormatConfig()));
        }
        return new Options(database, family).setCreateIfMissing(true);
      } catch (RocksDBException e) {
        throw new IllegalArgumentException(e.getMessage(), e);
      } finally {
        families.forEach(family -> family.getOptions().close());
      }
    });
  }
}
