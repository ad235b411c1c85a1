import BylineClient
import Documents

extension Holder {
    static let ada = Holder(member: "aa", editor: "Ada", device: "host-1", isSelf: false)
    static let me = Holder(member: "bb", editor: "Grace", device: "host-2", isSelf: true)
}

extension FileStamp {
    static func with(modified: Duration, changed: Duration) -> FileStamp {
        FileStamp(
            identity: Identity(device: 1, inode: 1), size: 10, modified: modified, changed: changed)
    }
}
