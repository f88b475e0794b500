/// A stub for RESTControl's type, which needs other packages. The file with its checks extends it.
enum PeerChanges {}
