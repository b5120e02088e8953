/** The stock of a shop, in RocksDB: it can have more articles than fit into memory. */
package stock;
